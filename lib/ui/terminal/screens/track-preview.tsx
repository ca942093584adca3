import { Box, Text } from 'ink'
import { useContext, useMemo } from 'react'
import type { Task } from '../../../course/track/task.ts'
import { Pane } from '../components/pane.tsx'
import { ScrollView } from '../components/scroll-view.tsx'
import { Paragraph } from '../components/text.tsx'
import { useMarkdown } from '../hooks/use-markdown.ts'
import { SessionContext } from '../hooks/use-session.ts'
import { useTheme } from '../hooks/use-theme.ts'
import { CheckList } from '../panes/task-checks.tsx'

/** The selected task's problem and, unless it's compact, its goal and checks. */
export function TaskPreview({ task, isCompact }: { task: Task; isCompact: boolean }) {
  const theme = useTheme()
  const session = useContext(SessionContext)
  const text = useMemo(() => session?.previewTask(task), [session, task])
  // Starts the import now, so that it's done by the time a task is opened.
  useMarkdown()
  if (!text) return null
  const tags = [task.number, task.level, task.builds.length > 0 && `builds on ${task.builds.join(', ')}`]
  return (
    <Pane title={tags.filter(Boolean).join(theme.symbols.separator)} {...(isCompact && { height: 6 })}>
      <ScrollView isActive={false}>
        {isCompact ? (
          <FirstParagraph markdown={text.problem} />
        ) : (
          <Box flexDirection="column" rowGap={1}>
            <Text>{theme.paint('title', task.title)}</Text>
            <FirstParagraph markdown={text.problem} />
            <FirstParagraph markdown={`${theme.paint('strong', 'Goal:')} ${text.goal}`} />
            <Text>{theme.paint('strong', 'Checks')}</Text>
            <CheckList checks={text.checks} />
          </Box>
        )}
      </ScrollView>
    </Pane>
  )
}

/** Plain text, so that the first frame doesn't wait for the Markdown renderer. */
function FirstParagraph({ markdown }: { markdown: string }) {
  const [paragraph = ''] = markdown.split('\n\n')
  return <Paragraph>{paragraph.replaceAll('\n', ' ').replace(/`|\*\*|\b_|_\b/g, '')}</Paragraph>
}
