using Qingjian.Cases.Quality.Scoring;
using Qingjian.Matters.Draws;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Cases.Oversight;

/// <summary>抽取: draws the samples by the same method as the files of 案卷评查.</summary>
internal sealed class DrawSamples(MattersDb db, AgencyWork agencyWork, SecretBox secrets) : InspectorAction<DrawSamples.Request>
{
    internal sealed record Request(long Version, [FormField("公开随机数", Hint = "按公告录入，各数之间空一格；抽取后不能更改")] string Value) : IRequest;

    public override async Task<Refusal?> Guard(OversightRound entity, UnitOfWork work) =>
        await base.Guard(entity, work)
        ?? (
            entity.Draw is { } draw && work.Today < draw.ValueOn
                ? Refusal.Of("round-value-unknown", $"{draw.ValueName}在{BeijingTime.InChinese(draw.ValueOn)}公布，请届时抽取。")
                : null
        );

    protected override async Task<Refusal?> Change(OversightRound round, Request request, UnitOfWork work)
    {
        var value = EnterValue.Normalise(request.Value);
        round.Draw = round.Draw! with { Value = value };
        var pool = await db.Set<ReviewPool>().AsNoTracking().SingleAsync(each => each.Id == round.Id, work.Cancellation);
        foreach (var (place, pick) in pool.Draw(value, secrets).Index())
            await agencyWork.AddSample(round, Enum.Parse<OversightSampleKind>(pick.Class, ignoreCase: true), pick.Id, place, drawn: true, work.Cancellation);
        work.AddHistory($"以{round.Draw.ValueName}（{value}）抽取{round.Draw.Picked}件");
        return null;
    }
}
