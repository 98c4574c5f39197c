using Qingjian.Judgement.Forms;
using static Qingjian.Matters.Forms.XlsForms.XlsSheet;

namespace Qingjian.Matters.Forms.XlsForms;

/// <summary>Walks down the survey sheet once: groups and repeats open and close, questions are gathered.</summary>
internal sealed partial class XlsSurvey(IReadOnlyDictionary<string, XlsChoices> lists)
{
    private const int MaxGroupDepth = 20;
    private const string OtherChoice = "其他";

    private readonly List<FormQuestion> questions = [];
    private readonly Dictionary<string, XlsKnownQuestion> knownQuestions = [];
    private readonly Stack<Group> openGroups = [];

    private Group CurrentGroup => openGroups.FirstOrDefault() ?? new(Row: null, "", "", When: null, Sure: true, Repeat: null);

    public IReadOnlyList<FormQuestion> Read(IEnumerable<XlsRow> rows)
    {
        foreach (var row in rows)
            ReadRow(row);
        foreach (var group in openGroups)
            group.Row!.Remark("type", "该分组缺少结束行，按延续至表末处理。");
        return questions;
    }

    private void ReadRow(XlsRow row)
    {
        var typed = WhitespacePattern().Replace(UserInput.ToHalfWidth(row.Text("type")), " ");
        var type = NormaliseKeyword(typed);
        if (type.Length == 0)
        {
            if ((row.TextOrNull("name") ?? row.TextOrNull("label")) is not null)
                row.Remark("type", "没有题型，该行未导入。");
        }
        else if (GroupTypePattern().Match(type) is { Success: true } control)
        {
            if (control.Groups["begin"].Success)
                BeginGroup(row, repeats: control.Groups["repeat"].Success, loops: control.Groups["loop"].Success);
            else if (!openGroups.TryPop(out _))
                row.Remark("type", "上方没有对应的分组，该行未读取。");
        }
        else if (SelectTypePattern().Match(typed) is { Success: true } selection)
            Select(row, selection.Groups["list"].Value, selection.Groups["several"].Success, selection.Groups["other"].Success);
        else if (type is "acknowledge" or "trigger")
            ReadQuestion(row, type, AnswerType.Several, new([("OK", "已确认")]));
        else if (Array.Find(XlsWords.Types, each => NormaliseKeyword(each.Type) == type) is { Type: not null } plain)
        {
            if (type is "barcode" or "video")
                row.Remark("type", type == "video" ? "按照片题导入，拍照或录像均可。" : "按文字题导入，现场不扫码。");
            ReadQuestion(row, type, plain.Kind, choices: null);
        }
        else
            row.Remark(
                "type",
                MetadataTypePattern().IsMatch(type) ? $"{type}未导入：笔录自动记录时间、人员、地点和设备。"
                    : type is "calculate" or "hidden" ? $"不做计算，“{row.Text("name")}”未导入。"
                    : $"不支持题型“{typed}”，“{row.TextOrNull("label") ?? row.Text("name")}”未导入。"
            );
    }

    private void BeginGroup(XlsRow row, bool repeats, bool loops)
    {
        var outerGroup = CurrentGroup;
        if (repeats && outerGroup.Repeat is null)
        {
            var repeat = ReadQuestion(row, "", AnswerType.Repeat, choices: null).Question;
            openGroups.Push(new(row, outerGroup.Title, "", When: null, Sure: true, repeat.Id));
            return;
        }
        if (repeats || loops)
            row.Remark("type", "不支持此类重复，按普通分组导入，其中的题目仅作答一次。");
        var (when, understoodAll) = ReadCondition(row);
        var title = openGroups.Count < MaxGroupDepth ? UserInput.Line(ReadText(row, "label")) : "";
        // All questions of a repeat share one heading, so the title of a group inside a repeat becomes a prefix of each of its questions.
        openGroups.Push(
            outerGroup.Repeat is null
                ? new(row, JoinTitles(outerGroup.Title, title), "", when, understoodAll, Repeat: null)
                : new(row, outerGroup.Title, JoinTitles(outerGroup.Prefix, title), when, understoodAll, outerGroup.Repeat)
        );
        if (row.TextOrNull("hint") is not null)
            Add(
                row,
                new($"{row.ReadName("name")}_hint", "", ReadText(row, "hint"), "", [], AnswerType.Note, [], EvidenceOnNo: false, Key: false)
                {
                    AskedWhen = when,
                }
            );

        static string JoinTitles(string outer, string inner) => string.Join(" · ", new[] { outer, inner }.Where(each => each.Length > 0));
    }

    private void Select(XlsRow row, string name, bool several, bool orOther)
    {
        if (!lists.TryGetValue(name, out var list) || list.Options.Count >= ChecklistFlaws.MaxChoices + (orOther ? 0 : 1))
        {
            row.Remark("type", $"{(list is null ? $"文件中没有名为“{name}”的选项列表" : $"选项超过{ChecklistFlaws.MaxChoices}个")}，按文字题导入。");
            // Conditions refer to this question's answers by choice names that nobody will type, so none of those conditions is imported.
            var text = ReadQuestion(row, "", AnswerType.Text, choices: null);
            knownQuestions[UserInput.ToHalfWidth(row.Text("name"))] = text with { Choices = new([]) };
            return;
        }
        if (orOther)
            list = new([.. list.Options, ("other", OtherChoice)]);
        var yesOrNo = several ? null : list.AsYesOrNo(name);
        var words = list.Options.Select(option => option.Answer).Distinct().ToList();
        if (yesOrNo is not null && !words.SequenceEqual(XlsWords.YesNoNa.Select(each => each.Word)))
            row.Remark("type", $"选项“{string.Join("、", words)}”按是否题导入，现场显示为是、否、不适用。");
        var kind =
            yesOrNo is not null ? AnswerType.YesNoNa
            : several || words.Count == 1 ? AnswerType.Several
            : AnswerType.Choice;
        var asked = ReadQuestion(row, "", kind, yesOrNo ?? list).Question;
        if (orOther)
            Add(
                row,
                new($"{asked.Id}_other", "", $"{ReadText(row, "label")}（{OtherChoice}，请填写）", "", [], AnswerType.Text, [], EvidenceOnNo: false, asked.Key)
                {
                    AskedWhen = new([
                        [new(asked.Id, FormComparison.Equal, OtherChoice, Negated: false, Counted: false, Other: null)],
                    ]),
                }
            );
    }

    private XlsKnownQuestion ReadQuestion(XlsRow row, string type, AnswerType kind, XlsChoices? choices)
    {
        var read = XlsQuestion.Read(row, type, kind, choices);
        var (label, hint) = (ReadText(row, "label"), ReadText(row, "hint"));
        if (label.Length == 0 && hint.Length == 0)
            row.Remark("label", "缺少问题文字，暂用其名称，请改写。");
        var (when, understoodAll) = ReadCondition(row);
        // A question that may not apply is not made mandatory.
        var question = Add(
            row,
            read with
            {
                Question = new[] { label, hint, read.Id }.FirstOrDefault(each => each.Length > 0) ?? "",
                How = label.Length > 0 ? hint : "",
                Choices = [.. read.Choices.Distinct()],
                AskedWhen = when,
                Key = read.Key && understoodAll,
            }
        );
        var current = knownQuestions[UserInput.ToHalfWidth(row.Text("name"))] = new(question, choices);
        var constraint = ReadExpression(row, "constraint", name => name == "." ? current : FindEarlier(name), "不检查该项要求");
        questions[^1] = question with
        {
            Constraint = constraint,
            ConstraintMessage = constraint is null && row.TextOrNull("constraint") is not null ? null : question.ConstraintMessage,
            FindingWhen = ReadExpression(row, "finding", name => name == "." ? current : null, "请重新设置何时算发现问题"),
        };
        if (type == "decimal" && (question.Unit ?? row.TextOrNull("constraint") ?? row.TextOrNull("finding")) is null)
            row.Remark("unit", "没有单位，也没有范围，现场连同单位一起填写。");
        return current;
    }

    private FormQuestion Add(XlsRow row, FormQuestion question)
    {
        var (inside, name) = (CurrentGroup, ChecklistFlaws.IsName(question.Id) ? question.Id : $"q{row.Number}");
        var id = name;
        for (var copy = 2; questions.Exists(earlier => earlier.Id == id); copy++)
            id = $"{name[..Math.Min(name.Length, ChecklistFlaws.LongestName - 10)]}_{copy}";
        var words = inside.Prefix.Length > 0 ? $"{inside.Prefix}：{question.Question}" : question.Question;
        questions.Add(question with { Id = id, Question = words, Group = inside.Title, Repeat = inside.Repeat });
        return questions[^1];
    }

    /// <summary>The condition of a row together with those of its groups, and whether all of them were understood.</summary>
    private (FormCondition? When, bool Sure) ReadCondition(XlsRow row)
    {
        const string fallbackNote = "不据此隐藏题目，相关题目改为选答，请重新设置何时才问";
        var outerGroup = CurrentGroup;
        if (row.TextOrNull("relevant") is null)
            return (outerGroup.When, outerGroup.Sure);
        if (ReadExpression(row, "relevant", FindEarlier, fallbackNote) is not { } rowCondition)
            return (outerGroup.When, false);
        if (outerGroup.When is null)
            return (rowCondition, outerGroup.Sure);
        if (XlsCondition.CombineWithAnd(outerGroup.When, rowCondition).Try(out var both, out var why))
            return (both, outerGroup.Sure);
        row.Remark("relevant", $"连同分组的条件，{why.Message}。{fallbackNote}。");
        return (outerGroup.When, false);
    }

    private static FormCondition? ReadExpression(XlsRow row, string column, Func<string, XlsKnownQuestion?> find, string fallbackNote)
    {
        if (row.TextOrNull(column) is not { } text)
            return null;
        var understood = XlsCondition.Read(text, find).Try(out var condition, out var why);
        if (understood && (condition.AnyOf.Count > 0 || column == "finding"))
            return condition;
        row.Remark(column, $"条件“{(text.Length > 80 ? text[..80] + "…" : text)}”未导入：{(understood ? "该条件始终不成立" : why.Message)}。{fallbackNote}。");
        return null;
    }

    private XlsKnownQuestion? FindEarlier(string name) =>
        knownQuestions.GetValueOrDefault(name) is { } found && (found.Question.Repeat is null || found.Question.Repeat == CurrentGroup.Repeat) ? found : null;

    private string ReadText(XlsRow row, string column)
    {
        var text = row.Text(column);
        if (ReferencePattern().IsMatch(text))
            row.Remark(column, "文字中不能带入其他答案，已改为对应题目的名称，请核对。");
        return ReferencePattern()
            .Replace(text, found =>
                knownQuestions.GetValueOrDefault(found.Groups[1].Value)?.Question.Question is { Length: <= 40 } label
                    ? $"〔{label}〕"
                    : $"〔{found.Groups[1].Value}〕"
            );
    }

    [GeneratedRegex(@"\s+")]
    private static partial Regex WhitespacePattern();

    [GeneratedRegex(@"\$\{([^{}]*)\}")]
    private static partial Regex ReferencePattern();

    [GeneratedRegex("^(?:(?<begin>begin)|end)[ _](?:group|(?<repeat>repeat|lgroup|looped group)|(?<loop>loop(?: over .+)?))$")]
    private static partial Regex GroupTypePattern();

    [GeneratedRegex(
        "^(?:add )?select[ _]?(?:one|1|(?<several>multiple|all that apply))(?:[ _]from[ _]file|_external| from| prompt using)? (?<list>[^ ]+)"
            + "(?<other> or[ _](?:specify )?other)?$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex SelectTypePattern();

    [GeneratedRegex("^(?:start|end|today|deviceid|imei|phonenumber|simserial|subscriberid|username|email|audit|start-geopoint)$")]
    private static partial Regex MetadataTypePattern();

    /// <param name="Row">The row that opens the group; null outside all groups.</param>
    /// <param name="Title">Heading of its questions; may be empty.</param>
    /// <param name="Prefix">The text placed before each of its questions; may be empty.</param>
    /// <param name="When">Its condition together with those of the groups around it.</param>
    /// <param name="Sure">All those conditions were understood.</param>
    /// <param name="Repeat">The id of the repeat that the group is, or is nested in.</param>
    private sealed record Group(XlsRow? Row, string Title, string Prefix, FormCondition? When, bool Sure, string? Repeat);
}
