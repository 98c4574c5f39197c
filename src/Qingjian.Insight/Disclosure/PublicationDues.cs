namespace Qingjian.Insight.Disclosure;

/// <summary>The deadlines of a publication that depend on the working calendar.</summary>
internal static class PublicationDues
{
    public static IServiceCollection AddPublicationDues(this IServiceCollection services) =>
        services
            .AddDue<Publication, Rulebook>(
                "公开期限",
                one => (one.State == PublicationState.Prepared || one.State == PublicationState.Withholding) && one.PublishedAt == null,
                one => Publication.ToEndOfDay(one.DueOn ?? one.NotBefore),
                PreparePublication.SetPublishDeadline,
                one =>
                    one.DueOn is null ? "（最早）"
                    : one.Provisional ? "（暂定）"
                    : ""
            )
            .AddDue<Publication, Rulebook>(
                "撤回期限",
                one => one.State == PublicationState.Fallen && one.FellOn != null,
                one => Publication.ToEndOfDay(one.WithdrawBy),
                RecordRevocation.SetWithdrawDeadline
            );
}
