"""Moodle's words for the columns and values whose meaning their position and form do not show.

They are those of Moodle 2.8 to 4.5 in Arabic, Basque, Catalan, Chinese, Dutch, English, French, Galician, German,
Greek, Italian, Japanese, Korean, Lithuanian, Portuguese, Romanian, Russian, Spanish, Swedish, Turkish, Ukrainian and
Urdu.
"""

from __future__ import annotations

from k8slab.classroom.grader.lms.exports.layout import letters


def _words(text: str) -> tuple[str, ...]:
    return tuple(letters(word) for word in text.split("|"))


#: The word before the number in the worksheet's first column.
PARTICIPANT = _words(
    "Participant|المشارك|Teilnehmer/in|Συμμετέχων|Participante|Partaidea|Partecipante|参加者|참가자|Dalyvis|"
    "Deelnemer|Участник|Deltagare|Katılımcı|Учасник|شریک|参与人|參與者"
)
FIRST_NAME = _words(
    "First name|الاسم الأول|Nom|Vorname|Μικρό/Βαπτιστικό όνομα|Nombre|Izena|Prénom|Nome|名|이름|Vardas|Voornaam|"
    "Prenume|Имя|Förnamn|Adı|Ім'я|پہلا نام|名字"
)
LAST_NAME = _words(
    "Last name|الاسم الأخير|Cognoms|Nachname|Επίθετο|Apellido(s)|Abizena(k)|Nom de famille|Apelidos|Cognome|姓|성|"
    "Pavardė|Achternaam|Apelido|Nume de familie|Фамилия|Efternamn|Soyadı|Прізвище|نام کا آخری حصہ|Surname|Nom|"
    "Sobrenome|姓氏"
)
FULL_NAME = _words(
    "Full name|ًالاسم كاملا|Nom complet|Vollständiger Name|Πλήρες όνομα|Nombre completo|Izen osoa|Nome completo|Nome|"
    "フルネーム|전체 이름|Visas pavadinimas|Volledige naam|Nume complet|Полное имя|Fullständigt namn|Tam adı|"
    "Повна назва|پورا نام|全名"
)
ADDRESS = _words(
    "Email address|عنوان البريد الإلكتروني|Adreça electrònica|E-Mail-Adresse|Διεύθυνση ηλε.ταχυδρομείου|"
    "Dirección de correo|Helbide elektronikoa|Adresse de courriel|Enderezo de correo|Indirizzo email|メールアドレス|"
    "이메일 주소|El. pašto adresas|E-mailadres|E-mail|Adresa de e-mail|Адрес электронной почты|E-postadress|"
    "E-posta adresi|Електронна пошта|ای میل اڈریس|电子邮件地址|Email地址|Endereço de e-mail"
)
ID_NUMBER = _words(
    "ID number|رقم المُعرَّف|Número ID|ID-Nummer|Αναγνωριστικός αριθμός|Número de ID|ID zenbakia|"
    "Numéro d'identification|Codice identificativo|IDナンバ|id 번호|ID numeris|Nummer (ID)|"
    "Número de identificação (ID)|Număr ID|Индивидуальный номер|ID nummer|ID numarası|Індивідуальний номер|"
    "آئی ڈی نمبر|学号|Código de identificação|Número de identificação|學號"
)
USERNAME = _words(
    "Username|اسم المستخدم|Nom d'usuari|Anmeldename|Όνομα χρήστη|Nombre de usuario|Erabiltzaile-izena|"
    "Nom d'utilisateur|Nome de usuario|ユーザ名|사용자 아이디|Naudotojo vardas|Gebruikersnaam|Nome de utilizador|"
    "Nume de utilizator|Логин|Användarnamn|Kullanıcı adı|Ім'я входу|صارف نام|用户名|Identificação de usuário|"
    "Nome de usuário"
)
STATUS = _words(
    "Status|الحالة|Estat|Κατάσταση|Estado|Egoera|Statut|Stato|ステータス|상태|Būsena|Статус|Durum|حالت|状态|Estatus|"
    "狀態"
)
DUE_DATE = _words(
    "Due date|تاريخ الاستحقاق|Data de venciment|Fälligkeitsdatum|Οφειλόμενη ημερομηνία|Fecha de entrega|"
    "Entregatze-data|Date limite|Data límite|Termine consegne|終了日時|마감 일시|Data pristatymui|"
    "Uiterste inleverdatum|Data limite para submeter trabalhos|Termen de predare|Последний срок сдачи|Förfallodatum|"
    "Son teslim tarihi|Кінцевий термін здачі|واجب الادا تاریخ|到期日期|Date de remise|截止时间|Data de entrega"
)
GROUP = _words(
    "Group|المجموعة|Grup|Gruppe|Ομάδα|Grupo|Taldea|Groupe|Gruppo|グループ|그룹|Grupė|Groep|Группы|Grupp|Група|گروپ|"
    "小组|群组|群組"
)
MARKER = _words(
    "Marker|المصحح|Avaluador|Bewerter/in|Βαθμολογητής|Evaluador|Kalifikatzailea|Évaluateur|Corrector|Valutatore|"
    "採点者|Vertintojas|Beoordelaar|Avaliador|Оценщик|Bedömare|Değerlendirici|Оцінювач|مارکر|批改人"
)
MAXIMUM = _words(
    "Maximum grade|أعلى تقدير|Qualificació màxima|Bestwertung|Μέγιστος Βαθμός|Calificación máxima|"
    "Gehieneko kalifikazioa|Note maximale|Cualificación máxima|Valutazione massima|最大評点|최대 성적|"
    "Didžiausias įvertinimas|Maximaal cijfer|Nota máxima|Notă maximă|Максимальная оценка|Maxbetyg|Enyüksek not|"
    "Максимальна оцінка|زیادہ سے زیادہ گریڈ|最高分|最高成绩"
)
FEEDBACK = _words(
    "Feedback comments|تعليقات الإفادة|Comentaris de retroacció|Feedback als Kommentar|Σχόλια ανατροφοδότησης|"
    "Comentarios de retroalimentación|Feedback-iruzkinak|Feedback par commentaires|Comentarios|Commenti|"
    "フィードバックコメント|피드백 코멘트|Grįžtamojo ryšio komentarai|Feedback tekstvak|Comentários de feedback|"
    "Comentarii de feedback|Отзыв в виде комментария|Återkopplingskommentarer|Geri bildirim yorumları|"
    "Відгук - коментарем|تاثرات کے تبصرے|反馈意见|评语反馈"
)
#: The value of the column "Grade can be changed" for a locked grade.
NO = _words("No|لا|Nein|Όχι|Ez|Non|아니오|Ne|Nee|Não|Nu|Нет|Nej|Hayır|Ні|نہیں|否|いいえ")
#: The start of the status of a submission that the learner has not submitted yet.
DRAFT = _words(
    "Draft (not submitted)|مسودة (غير مسلمة)|Esborrany (no s'ha tramès la versió definitiva)|"
    "Entwurf (nicht abgegeben)|Προσχέδιο (δεν υποβλήθηκε)|Borrador (no enviado)|Zirriborroa (bidali gabea)|"
    "Brouillon (non remis)|Versión preliminar (non entregada)|Bozza (non consegnato)|下書き (未提出)|"
    "초안(제출 되지 않았음)|Juodraštis (nepateiktas)|Concept (nog niet ingestuurd)|Trabalho em curso (não submetido)|"
    "Draft (netrimis)|Черновик (не отправлен на проверку)|Utkast (ej inlämnad)|Taslak (gönderilmedi)|"
    "Чорновик (не здано)|مسودہ (جمع نہیں کیا گیا)|草稿（未提交）|Rascunho (não enviado)|草稿（尚未繳交）|"
    "Kladwerk (nog niet ingestuurd)"
)
