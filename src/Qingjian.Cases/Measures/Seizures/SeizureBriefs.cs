namespace Qingjian.Cases.Measures.Seizures;

/// <summary>The summary that the head of the agency reads before opening a seizure to decide on it.</summary>
internal sealed class SeizureBriefs(MattersDb db) : ISigningBriefs
{
    private const int MaxThingsShown = 3;

    public string Type => "seizure";

    public async Task<IReadOnlyList<SigningBrief>> BuildBriefs(IReadOnlyList<string> ids, CancellationToken ct) =>
        (await db.Set<Seizure>().AsNoTracking().Where(each => ids.Contains(each.Id)).ToListAsync(ct)).ConvertAll(ToBrief);

    private static SigningBrief ToBrief(Seizure seizure)
    {
        var remaining = seizure.RemainingThings();
        var things =
            string.Join("、", remaining.Take(MaxThingsShown).Select(thing => $"{thing.Name} {thing.Quantity}"))
            + (remaining.Count > MaxThingsShown ? $"等 {remaining.Count} 项" : "");
        var (question, remark) = seizure.State switch
        {
            _ when seizure is { ReleaseCall: { Answered: false } call, InEffectAt: not null } => ($"解除{seizure.Word}", $"{call.Why}。"),
            SeizureState.Proposed => ($"批准{seizure.Word}", SigningBrief.Quote($"法定情形：{seizure.Ground}")),
            SeizureState.Unapproved => ($"补办{seizure.Word}批准", "不批准的，应当立即解除。"),
            SeizureState.Overdue => ($"解除{seizure.Word}", "期限已经届满，应当立即解除。"),
            _ => ($"{seizure.Word}的解除或延长", SigningBrief.Quote(seizure.Report)),
        };
        var timing = seizure.InEffectAt is { } at ? $"已于{PaperWords.Of(at)}" : "拟";
        return new(
            seizure.Id,
            seizure.Version,
            $"{question}：{seizure.PartyName}",
            SigningBrief.Quote(seizure.Reason),
            $"{timing}{seizure.Word}{things}。",
            remark
        )
        {
            Tag = "强制措施",
        };
    }
}
