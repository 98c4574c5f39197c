using Qingjian.Cases.Ordinary.Serving;

namespace Qingjian.Cases.Ordinary.Parties;

/// <summary>Another kind or identity of the party, which an officer proposed and a head has not yet decided.</summary>
internal sealed record PartyChange(Party Party, string Reason, string ByName, DateTimeOffset At)
{
    /// <summary>The states in which a change can be proposed and decided.</summary>
    public static readonly CaseState[] Open = [.. CaseStateMachine.Undecided, CaseState.Suspended];

    /// <summary>The differences, for the history. They do not repeat a person's number, address or telephone.</summary>
    public static List<(string Said, bool Replaces, bool OnPaper)> Between(Party was, Party now)
    {
        var (words, person) = (now.Words(), was.Kind == PartyKind.Person || now.Kind == PartyKind.Person);
        var identity = was.CreditCode is { } code && IdentityNumber.IsRight(code);
        (string Word, string? From, string? To, bool Personal)[] all =
        [
            ("类别", was.Form is null && was.CountsAs() == now.CountsAs() && now.Form is not null ? null : was.KindWord(), now.KindWord(), false),
            ("名称", was.Name, now.Name, false),
            (now.Kind == PartyKind.Person ? "身份证件号码" : "统一社会信用代码", was.CreditCode, now.CreditCode, person || identity),
            ((now.Kind == PartyKind.Person ? was.Words() : words).Representative, was.LegalRepresentative, now.LegalRepresentative, false),
            ("经营者身份证件号码", was.OperatorNumber, now.OperatorNumber, true),
            (words.Address, was.Address, now.Address, person),
            ("职务", was.Post?.Position, now.Post?.Position, false),
            ("联系电话", was.Phone, now.Phone, true),
        ];
        return
        [
            .. from each in all
            let before = each.From ?? ""
            where before != (each.To ?? "")
            select (
                each.Personal ? each.Word
                : before.Length == 0 ? $"{each.Word}补为“{each.To}”"
                : $"{each.Word}由“{before}”改为“{each.To}”",
                before.Length > 0,
                each.Word != "联系电话"
            ),
        ];
    }

    /// <summary>From now on the case is against this party. A tier that does not hold for its kind is dropped, and a notice that waits for its service
    /// is void.</summary>
    /// <param name="verb">What the history entry begins with.</param>
    public static async Task<Refusal?> Apply(CaseWork work, Party party, string verb, string reason)
    {
        var (caseFile, was) = (work.Case, work.Case.Party);
        var changes = Between(was, party);
        List<string> said = [string.Join('；', changes.Select(each => each.Said))];
        (caseFile.Party, caseFile.PartyChange) = (party, null);
        if (party.Name != was.Name)
        {
            caseFile.Title = caseFile.Title.StartsWith(was.Name, StringComparison.Ordinal) ? party.Name + caseFile.Title[was.Name.Length..] : caseFile.Title;
            foreach (var procedure in await work.SubProcedures())
                procedure.Renamed(caseFile);
        }
        foreach (var one in Unfit(caseFile, party).Where(_ => caseFile.Report is null && caseFile.Decision is null))
        {
            caseFile.Put(one with { Law = null, Assessment = null });
            said.Add(caseFile.About(one.Number, $"原选档次不适用于{party.KindWord()}，须重新选定法律依据并裁量"));
        }
        var waits = caseFile.Notice is { ReceivedOn: null } && changes.Exists(each => each.OnPaper);
        if (waits)
        {
            caseFile.Notice = null;
            said.Add("尚未送达的事先告知书作废，须重新制作");
        }
        work.AddHistory($"{verb}：{string.Join('。', said)}", reason);
        return waits ? await work.VoidUnserved("当事人信息已补正", "DOC18", "DOC18H") : null;
    }

    /// <summary>The violations whose chosen tier does not hold for the kind of a party.</summary>
    public static List<Violation> Unfit(Case caseFile, Party party) =>
        [.. caseFile.Violations().Where(one => party.Form is { } form && one.Law?.Chosen.Tier?.Fits(form) == false)];
}
