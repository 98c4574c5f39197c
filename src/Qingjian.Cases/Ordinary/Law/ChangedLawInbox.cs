using Qingjian.Platform.Inbox;

namespace Qingjian.Cases.Ordinary;

/// <summary>Tells the officers of an undecided case of a new law or table, and whoever has to send the case back of a new law. The items are not stored,
/// because a law comes into force without any act on the case.</summary>
internal sealed class ChangedLawInbox(MattersDb db, CaseLaw law, IWeighing weighing) : IInboxSource
{
    private const string Kind = "依据变化";

    public IReadOnlyList<string> Kinds { get; } = [Kind];

    public async Task<InboxSlice> Read(InboxBox box, int most, CancellationToken ct)
    {
        var (investigates, returnable) = (db.Caller.May(Permission.InvestigateCases), CaseStateMachine.Undecided.Where(MayReturn).ToList());
        if (box != InboxBox.Todo || (!investigates && returnable.Count == 0))
            return InboxSlice.Empty;
        var named = $"%\"{db.Caller.PersonId}\"%";
        var files = await db.Set<Case>()
            .AsNoTracking()
            .Where(file => CaseStateMachine.Undecided.Contains(file.State) && file.State != CaseState.Filed)
            .Where(file => returnable.Contains(file.State) || (investigates && EF.Functions.Like((string)(object)file.Roles, named)))
            .ToListAsync(ct);
        var lines = new List<InboxItem>();
        foreach (var each in files.Where(file => Handles(file.Roles) || Returns(file)))
        {
            var (step, since) = await StepOf(each, ct);
            var arrived = since is { } day && day > BeijingTime.DayOf(each.ActedAt) ? BeijingTime.StartOf(day) : each.ActedAt;
            if (step is not null)
                lines.Add(new(Kind, each.Id, $"{each.Number} {each.Title}".Trim(), step, "法规与裁量", arrived, null, "待处理", $"/cases/{each.Id}"));
        }
        return new([.. lines.OrderBy(line => line.ArrivedAt).Take(most)], lines.Count);
    }

    private async Task<(string? Step, DateOnly? Since)> StepOf(Case file, CancellationToken ct)
    {
        var handles = Handles(file.Roles);
        if (law.Outdated(file, db.Today) is null)
            return handles && await weighing.UnusedTable(file, ct) is { } table ? ("按新的裁量表核对罚款数额", table.Rule.InForceFrom) : (null, null);
        var since = law.OutdatedOn(file, db.Today);
        if (file.ChoosesBasis())
            return (handles ? "法律已有变化，请重新选定依据" : null, since);
        return ($"法律已有变化，请{(handles ? ChangedLaw.Returner(file.State).Name : "")}退回补充调查", since);
    }

    private bool Handles(List<CaseRole> roles) => roles.Any(role => role.Role == CaseRoleKind.Investigator && db.Caller.Is(role.PersonId));

    private bool MayReturn(CaseState state) => state is not (CaseState.Filed or CaseState.Investigating) && db.Caller.May(ChangedLaw.Returner(state).Duty);

    private bool Returns(Case file) => MayReturn(file.State) && CaseSeparation.Check(file.Roles, db.Caller, ChangedLaw.Returner(file.State).Role) is null;
}
