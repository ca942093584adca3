// These strings are from Moodle's language packs, by Moodle's translators (GPL 3.0 or later, https://lang.moodle.org).
// Each line has twelve headings, the start of an identifier, "Yes" and the decimal separator.
export const moodleLanguages = {
  ar: 'المُعرَّف|ًالاسم كاملا|عنوان البريد الإلكتروني|الحالة|المجموعة|المصحح|الدرجة|أعلى تقدير|المقياس|يمكن تغيير الدرجة|آخر تعديل (التسليم)|آخر تعديل (التقدير)|المشارك|نعم|.',
  ca: 'Identificador|Nom complet|Adreça electrònica|Estat|Grup|Avaluador|Qualificació|Qualificació màxima|Escala|Es pot canviar la qualificació|Darrera modificació (tramesa)|Darrera modificació (qualificació)|Participant|Sí|,',
  de: 'ID|Vollständiger Name|E-Mail-Adresse|Status|Gruppe|Bewerter/in|Bewertung|Bestwertung|Skala|Bewertung kann geändert werden|Zuletzt geändert (Abgabe)|Zuletzt geändert (Bewertung)|Teilnehmer/in|Ja|,',
  el: 'Αναγνωριστικό|Πλήρες όνομα|Διεύθυνση ηλε.ταχυδρομείου|Κατάσταση|Ομάδα|Βαθμολογητής|Βαθμός|Μέγιστος Βαθμός|Κλίμακα|Ο βαθμός μπορεί να αλλάξει|Τελευταία τροποποιημένη (υποβολή)|Τελευταία τροποποίηση (βαθμολόγηση)|Συμμετέχων|Ναι|,',
  en: 'Identifier|Full name|Email address|Status|Group|Marker|Grade|Maximum grade|Scale|Grade can be changed|Last modified (submission)|Last modified (grade)|Participant|Yes|.',
  es: 'Identificador|Nombre completo|Dirección de correo|Estado|Grupo|Evaluador|Calificación|Calificación máxima|Escala|La calificación puede ser cambiada|Última modificación (entrega)|Última modificación (calificación)|Participante|Sí|,',
  eu: 'Identifikatzailea|Izen osoa|Helbide elektronikoa|Egoera|Taldea|Kalifikatzailea|Kalifikazioa|Gehieneko kalifikazioa|Eskala|Kalifikazioa alda daiteke|Azken aldaketa (bidalketa)|Azken aldaketa (kalifikazioa)|Partaidea|Bai|,',
  fr: 'Identifiant|Nom complet|Adresse de courriel|Statut|Groupe|Évaluateur|Note|Note maximale|Barème|La note peut être modifiée|Dernière modification (travail remis)|Dernière modification (note)|Participant|Oui|,',
  gl: 'Identificador|Nome completo|Enderezo de correo|Estado|Grupo|Corrector|Cualificación|Cualificación máxima|Escala|A cualificación pode cambiarse|Última modificación (entrega)|Última modificación (cualificación)|Participante|Si|,',
  it: 'Identificativo|Nome|Indirizzo email|Stato|Gruppo|Valutatore|Valutazione|Valutazione massima|Scala|La valutazione può essere cambiata|Ultima modifica (consegna)|Ultima modifica (valutazione)|Partecipante|Sì|,',
  ja: 'ID|フルネーム|メールアドレス|ステータス|グループ|採点者|評点|最大評点|評価尺度|評点変更可|最終更新日時 (提出)|最終更新日時 (評定)|参加者|Yes|.',
  ko: '식별자|전체 이름|이메일 주소|상태|그룹|Marker|성적|최대 성적|척도|Grade can be changed|마지막 수정됨(제출)|마지막 수정됨(성적)|참가자|예|.',
  lt: 'Identifikatorius|Visas pavadinimas|El. pašto adresas|Būsena|Grupė|Vertintojas|Įvertinimas|Didžiausias įvertinimas|Skalė|Įvertinimas gali būti pakeistas|Paskutinį kartą keista <p>(pateikimas)</p>|Paskutinį kartą keista <p>\n(įvertinimas)</p>|Dalyvis|Taip|.',
  nl: 'Identificatie|Volledige naam|E-mailadres|Status|Groep|Beoordelaar|Cijfer|Maximaal cijfer|Schaal|Het cijfer kan gewijzigd worden|Laatst gewijzigd (inzending)|Laatst gewijzigd (beoordeling)|Deelnemer|Ja|,',
  pt: 'Identificador|Nome completo|E-mail|Estado|Grupo|Avaliador|Avaliação|Nota máxima|Escala|A nota pode ser alterada.|Última atualização (submissão)|Última atualização (avaliação)|Participante|Sim|,',
  ro: 'Identificator|Nume complet|Adresa de e-mail|Status|Grup|Marker|Notă|Notă maximă|Scală|Nota poate fi schimbată|Ultima modificare (a răspunsului)|Ultima modificare (nota)|Participant|Da|,',
  ru: 'Идентификатор|Полное имя|Адрес электронной почты|Статус|Группы|Оценщик|Оценка|Максимальная оценка|Шкала|Оценка может быть изменена|Последнее изменение (ответ)|Последнее изменение (оценка)|Участник|Да|,',
  sv: 'Identifierare|Fullständigt namn|E-postadress|Status|Grupp|Bedömare|Betyg|Maxbetyg|Skala|Betyg kan ändras|Senast modifierat (inlämning)|Senast modifierat (betyg)|Deltagare|Ja|,',
  tr: 'Tanımlayıcı|Tam adı|E-posta adresi|Durum|Grup|Değerlendirici|Not|Enyüksek not|Ölçek|Not değiştirilebilir|Son düzenleme (gönderim)|Son düzenleme (not)|Katılımcı|Evet|,',
  uk: 'Ідентифікатор|Повна назва|Електронна пошта|Статус|Група|Оцінювач|Оцінка|Максимальна оцінка|Шкала|Оцінка може бути змінена|Востаннє змінювалося (здача)|Востаннє змінювалося (оцінка)|Учасник|Так|,',
  ur: 'شناخت کنندہ|پورا نام|ای میل اڈریس|حالت|گروپ|مارکر|درجہ|زیادہ سے زیادہ گریڈ|اسکیل|گریڈ تبدیل کیا جا سکتا ہے|آخری ترمیم (جمع کرانے)|آخری ترمیم شدہ (درجہ)|شریک|ہاں|۔',
  zh_cn:
    '标识符|全名|电子邮件地址|状态|小组|批改人|成绩|最高分|量表|允许更改成绩|上次修改（作业）|上次修改（评分）|参与人|是的|.',
}
