using Qingjian.Platform.Messaging.Upward;
using static Qingjian.Exchange.OutsideEntries.OutsideEntryState;

namespace Qingjian.Exchange.OutsideEntries;

/// <summary>Brings an entry in line with its matter and with the bureau's setting.</summary>
internal sealed class FollowMatter : EntityAction<OutsideEntry, FollowMatter.TargetState>
{
    /// <summary>The state and values that the entry should have.</summary>
    /// <param name="Matter">Null if the matter no longer exists; then only the state is applied.</param>
    internal sealed record TargetState(OutsideEntryState State, ReportedMatter? Matter = null)
    {
        public string Party { get; init; } = "";
        public string Persons { get; init; } = "";
        public string People { get; init; } = "";
        public string Changes { get; init; } = "";
        public DateOnly RunsFrom { get; init; }
        public DateTimeOffset DueAt { get; init; }

        /// <summary>The history line for the update that the entry needs; null if it needs none. The person and due day of a settled entry are not
        /// updated.</summary>
        public string? DescribeChange(OutsideEntry entry) =>
            (entry.State, State) switch
            {
                (not Lapsed, Lapsed) => "不再需要录入：事项已撤回、暂停报送、转为专案，或设定已改变",
                (_, Changed) when entry.State != Changed || Changes != entry.Changes => $"录入后有改动：{Changes}",
                (not Entered, Entered) => "内容与已录入的一致",
                (not Waiting, Waiting) => "重新列入待录",
                _ when Matter is null => null,
                _ when (Matter.Division, Matter.Title, Party) != (entry.Division, entry.Title, entry.Party) => "随事项更正",
                (_, Waiting or Changed) when People != entry.People => $"改由{(Persons.Length > 0 ? Persons : "负责上报的人员")}录入",
                (_, Waiting or Changed) when DueAt != entry.DueAt => $"录入期限改为{BeijingTime.InChinese(BeijingTime.DayOf(DueAt))}",
                _ => null,
            };

        public void ApplyTo(OutsideEntry entry)
        {
            entry.State = State;
            if (Matter is null)
                return;
            (entry.Matter, entry.Division, entry.Title, entry.Party, entry.Changes) = (Matter, Matter.Division, Matter.Title, Party, Changes);
            if (State is Waiting or Changed)
                (entry.Persons, entry.People, entry.RunsFrom, entry.DueAt) = (Persons, People, RunsFrom, DueAt);
        }
    }

    public override Task<Refusal?> Execute(OutsideEntry entity, TargetState request, UnitOfWork work)
    {
        work.AddHistory(request.DescribeChange(entity) ?? "随事项更正");
        request.ApplyTo(entity);
        return Task.FromResult<Refusal?>(null);
    }
}
