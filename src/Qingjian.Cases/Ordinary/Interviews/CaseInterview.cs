using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Cases.Ordinary.Interviews;

/// <summary>调查询问笔录 (DOC05, 办法30 art 23) taken outside a visit: typed, printed, signed by hand, and filed as evidence by its scan.</summary>
internal sealed class CaseInterview : SubProcedure, IStateful<InterviewState>
{
    public InterviewState State { get; set; }

    /// <summary>The number of the case, and its place among the interviews of that case.</summary>
    public required string Number { get; init; }
    public InterviewedAs Capacity { get; init; }

    [Encrypted("检查和询问笔录", InLists = "{}")]
    public required InterviewText Text { get; set; }

    /// <summary>The sheet as it is printed for signing, as JSON; null while it is a draft.</summary>
    [Encrypted("检查和询问笔录", InLists = "")]
    public string? Sheet { get; set; }

    /// <summary>The signed scan.</summary>
    public List<string> FileIds { get; set; } = [];

    /// <summary>The code on the pages of its sheet, which tells them from an earlier print; null while it is a draft.</summary>
    public string? BuildSheetCode() => Sheet is null ? null : $"{LooseSheet.InterviewKind}-{Id}-{LooseSheet.Digest(PaperContent.FromJson(Sheet))[..12]}";

    public override string? DescribeClosingBlocker() => NextStep() is null ? null : "将询问笔录入卷或作废";

    public override InboxSummary DescribeForInbox() =>
        new(
            "interview",
            "询问笔录",
            $"{Number} {PartyName}",
            "",
            State.InChinese(),
            $"/interviews/{Id}",
            NextStep() is { } step ? [EntryForOfficers(step)] : []
        )
        {
            Group = WorkGroup.Cases,
        };

    private string? NextStep() =>
        State switch
        {
            InterviewState.Draft => "记录询问",
            InterviewState.Signing => "上传签名的笔录",
            _ => null,
        };
}

/// <summary>The typed text of an interview; each field is empty until it is entered.</summary>
internal sealed record InterviewText
{
    [FormField("被询问人姓名")]
    public string Person { get; init; } = "";

    [FormField("身份证件号码", From = InterviewFact.Identity)]
    public string Identity { get; init; } = "";

    [FormField("工作单位", Optional = true, From = InterviewFact.Employer)]
    public string Employer { get; init; } = "";

    [FormField("职务", Optional = true, From = InterviewFact.Duty)]
    public string Duty { get; init; } = "";

    [FormField("住址", Optional = true, From = InterviewFact.Address)]
    public string Address { get; init; } = "";

    [FormField("联系电话", Optional = true, From = InterviewFact.Phone)]
    public string Phone { get; init; } = "";

    [FormField("询问地点", From = InterviewFact.Place)]
    public string Place { get; init; } = "";

    public DateTimeOffset? From { get; init; }
    public DateTimeOffset? To { get; init; }

    /// <summary>The officers showed their certificates, and told him his rights and duties.</summary>
    public bool RightsTold { get; init; }
    public IReadOnlyList<Question> Rows { get; init; } = [];
}

internal enum InterviewState
{
    [Label("记录中", Tone.Accent)]
    Draft,

    [Label("待签名", Tone.Near)]
    Signing,

    [Label("已入卷", Tone.Good)]
    Filed,

    [Label("已作废")]
    Dropped,
}

/// <summary>Decides which kind of evidence the interviewee's answers are (办法30 art 26).</summary>
internal enum InterviewedAs
{
    [Label("当事人，或其法定代表人、负责人、受委托人")]
    Party,

    [Label("证人")]
    Witness,
}
