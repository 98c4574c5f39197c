namespace Qingjian.Matters.Draws;

/// <summary>录入公开随机数, once it is known. A second person types it again before anything is drawn.</summary>
internal sealed class EnterValue : EntityAction<Draw, EnterValue.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Value">The value as it was published.</param>
    internal sealed record Request(
        long Version,
        [FormField("公开随机数", MaxLength = 200, Hint = "按公告录入，各数之间空一格，例如：04 11 17 22 28 31 09")] string Value
    ) : IRequest;

    public override Task<Refusal?> Guard(Draw entity, UnitOfWork work) =>
        Task.FromResult(
            work.Now < (entity.ValueAt ?? BeijingTime.StartOf(entity.ValueOn))
                ? Refusal.Of(
                    "draw-value-unknown",
                    $"{entity.ValueName}在{(entity.ValueAt is { } at ? PaperWords.Of(at) : PaperWords.Of(entity.ValueOn))}公布，请届时录入。"
                )
                : null
        );

    public override Task<Refusal?> Execute(Draw entity, Request request, UnitOfWork work)
    {
        (entity.EnteredValue, entity.EnteredBy, entity.EnteredAt) = (Normalise(request.Value), work.Caller.PersonId, work.Now);
        work.AddHistory($"录入{entity.ValueName}").AddEvidenceDetail(new { Value = entity.EnteredValue });
        return Task.FromResult<Refusal?>(null);
    }

    /// <summary>Normalises the typed value: half-width digits and signs, and one space between two parts.</summary>
    internal static string Normalise(string value) =>
        string.Join(' ', string.Concat(value.Select(CodeText.ToHalfWidth)).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
