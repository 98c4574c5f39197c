using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Cases.Ordinary.Law;

/// <summary>Shows the legal office each unconfirmed rule for which the notice of a case waits. Not an inbox entry of the case: confirming a rule is no action
/// on the case.</summary>
internal sealed class AwaitedRuleInbox(MattersDb db, IRuleConfirmations confirmations) : IInboxSource
{
    private const string Kind = "规则确认";

    public IReadOnlyList<string> Kinds { get; } = [Kind];

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        if (box != InboxBox.Todo || !db.Caller.May(Permission.ConfirmRules))
            return InboxSlice.Empty;
        var cases = await db.Set<Case>()
            .Where(caseFile => caseFile.AwaitedRules != null && CaseStateMachine.Undecided.Contains(caseFile.State))
            .OrderBy(caseFile => caseFile.ActedAt)
            .Select(caseFile => new
            {
                caseFile.Number,
                caseFile.Title,
                caseFile.AwaitedRules,
                caseFile.ActedAt,
                caseFile.WorkDueOn,
            })
            .ToListAsync(ct);
        if (cases.Count == 0)
            return InboxSlice.Empty;
        var waiting = cases
            .SelectMany(file => NameList.Split(file.AwaitedRules!), (file, digest) => (file, digest))
            .ToLookup(each => each.digest, each => each.file);
        var lines = (
            from rule in await confirmations.ListUnconfirmed([.. waiting.Select(same => same.Key)], ct)
            let files = waiting[rule.Digest].ToList()
            let due = files.Min(file => file.WorkDueOn)
            orderby due
            select new InboxItem(
                Kind,
                rule.Digest,
                $"{rule.Title}：{files[0].Number}{(files.Count > 1 ? $"等{files.Count}件案件" : "")}等它确认后才能告知",
                "核对原文并确认",
                files[0].Title,
                files[0].ActedAt,
                due is { } day ? BeijingTime.EndOf(day) : null,
                "待法制确认",
                $"/rules/{rule.Digest}"
            )
        ).ToList();
        return new([.. lines.Take(max)], lines.Count);
    }
}
