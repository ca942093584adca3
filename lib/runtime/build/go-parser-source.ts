/**
 * Reads Go files from stdin, separated by NUL, and prints a `GoSyntax` for each, on one line. It formats its own JSON,
 * because compiling encoding/json would make a learner's first build several seconds longer.
 */
export const goParserSource = String.raw`//go:build go1.27

package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"io"
	"os"
	"strings"
	"unicode/utf16"
)

func main() {
	input, err := io.ReadAll(os.Stdin)
	if err != nil {
		panic(err)
	}
	for text := range strings.SplitSeq(string(input), "\x00") {
		describe(text)
	}
}

// JavaScript counts UTF-16 units. Each file has a FileSet of its own, so a position is its offset in bytes plus one.
var offsets []int
var lists map[string][]string

func add(list, format string, values ...any) {
	for i, value := range values {
		if pos, ok := value.(token.Pos); ok {
			values[i] = offsets[pos-1]
		}
	}
	lists[list] = append(lists[list], "{"+fmt.Sprintf(strings.ReplaceAll(format, "'", "\""), values...)+"}")
}

func describe(text string) {
	file, err := parser.ParseFile(token.NewFileSet(), "", text, parser.SkipObjectResolution)
	if err != nil {
		panic(err)
	}
	lists = map[string][]string{}
	offsets = make([]int, len(text)+1)
	for i, char := range text {
		offsets[i] = offsets[len(text)]
		offsets[len(text)] += utf16.RuneLen(char)
	}
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.FuncDecl:
			addFunction(node, node.Type, node.Body)
		case *ast.FuncLit:
			addFunction(node, node.Type, node.Body)
		case *ast.BlockStmt:
			addStatements(node.List)
		case *ast.CaseClause:
			addStatement(node, node.Colon+1, false)
			addStatements(node.Body)
		case *ast.CommClause:
			addStatement(node, node.Colon+1, false)
			addStatements(node.Body)
		case *ast.IfStmt:
			if next, ok := node.Else.(*ast.IfStmt); ok {
				addStatement(next, next.Pos(), true)
			}
		case *ast.GenDecl:
			for _, spec := range node.Specs {
				if node.Tok == token.CONST {
					for _, name := range spec.(*ast.ValueSpec).Names {
						add("constants", "'start':%d,'end':%d", name.Pos(), name.End())
					}
				}
			}
		}
	}
	addTokens(text)
	fmt.Printf("{\"header\":%d", offsets[file.Name.End()-1])
	for name := range strings.FieldsSeq("functions statements loops constants tokens") {
		fmt.Printf(",%q:[%s]", name, strings.Join(lists[name], ","))
	}
	fmt.Println("}")
}

func addFunction(node ast.Node, signature *ast.FuncType, body *ast.BlockStmt) {
	if body != nil {
		add("functions", "'start':%d,'end':%d,'body':%d,'hasResults':%t",
			node.Pos(), node.End(), body.Lbrace+1, signature.Results.NumFields() > 0)
	}
}

func addStatements(list []ast.Stmt) {
	for i, outer := range list {
		statement := outer
		for label, ok := statement.(*ast.LabeledStmt); ok; label, ok = statement.(*ast.LabeledStmt) {
			statement = label.Stmt
		}
		switch statement.(type) {
		case *ast.EmptyStmt, *ast.CaseClause, *ast.CommClause:
		case *ast.ForStmt, *ast.RangeStmt, *ast.SwitchStmt, *ast.TypeSwitchStmt, *ast.SelectStmt:
			// For break and continue, a label must stay next to its statement.
			addStatement(statement, outer.Pos(), false)
		default:
			addStatement(statement, statement.Pos(), false)
		}
		if loop, ok := statement.(*ast.RangeStmt); ok && len(loop.Body.List) > 0 && i+1 < len(list) {
			add("loops", "'start':%d,'collection':%d,'collectionEnd':%d,'body':%d,'next':%d",
				loop.Pos(), loop.X.Pos(), loop.X.End(), loop.Body.List[0].Pos(), list[i+1].Pos())
		}
	}
}

func addStatement(statement ast.Stmt, marker token.Pos, isElseIf bool) {
	reached := statement.End()
	for node := range ast.Preorder(statement) {
		switch node := node.(type) {
		case *ast.CallExpr:
			reached = min(reached, node.End())
		case *ast.UnaryExpr:
			if node.Op == token.ARROW {
				reached = min(reached, node.End())
			}
		case *ast.BinaryExpr:
			if node.Op == token.LAND || node.Op == token.LOR {
				reached = min(reached, node.OpPos)
			}
		case *ast.BlockStmt, *ast.CaseClause, *ast.CommClause, *ast.ForStmt:
			reached = min(reached, node.Pos())
		}
		if node.Pos() > reached {
			break
		}
	}
	add("statements", "'start':%d,'end':%d,'marker':%d,'reached':%d,'isElseIf':%t",
		statement.Pos(), statement.End(), marker, reached, isElseIf)
}

func addTokens(text string) {
	var tokens scanner.Scanner
	tokens.Init(token.NewFileSet().AddFile("", -1, len(text)), []byte(text), nil, scanner.ScanComments)
	for {
		start, kind, _ := tokens.Scan()
		name := ""
		switch {
		case kind == token.EOF:
			return
		case kind == token.COMMENT:
			name = "comment"
		case kind.IsKeyword():
			name = "keyword"
		case kind.IsLiteral() && kind != token.IDENT:
			name = "literal"
		default:
			continue
		}
		add("tokens", "'start':%d,'end':%d,'kind':%q", start, tokens.End(), name)
	}
}
`
