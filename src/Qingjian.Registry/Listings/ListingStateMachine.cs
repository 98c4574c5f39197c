namespace Qingjian.Registry.Listings;

/// <summary>From the proposal to the removal from a list.</summary>
internal static class ListingStateMachine
{
    public static readonly StateMachine<Listing, ListingState> Table = new StateMachine<Listing, ListingState>("listing", "名单条目")
        .UserAction<AdmitListing, AdmitListing.Request>(
            "admit",
            "列入",
            Permission.DispatchTasks,
            Transition.From(ListingState.Proposed).To(ListingState.Listed)
        )
        .Reviews()
        .UserAction<ReasonRequest>(
            "refuse",
            "不予列入",
            Permission.DispatchTasks,
            Transition.From(ListingState.Proposed).To(ListingState.Refused),
            AdmitListing.CheckNotProposer
        )
        .UserAction<RemoveListing, ReasonRequest>("remove", "移出", Permission.DispatchTasks, Transition.From(ListingState.Listed).To(ListingState.Removed))
        .SystemAction<ExpelListing, ExpelListing.Why>("expel", "自动移出", Transition.From(ListingState.Listed).To(ListingState.Removed));
}
