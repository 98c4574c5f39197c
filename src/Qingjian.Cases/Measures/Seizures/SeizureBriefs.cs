namespace Qingjian.Cases.Measures.Seizures;

/// <summary>The summary that the head of the agency reads before opening a seizure to decide on it.</summary>
internal sealed class SeizureBriefs(MattersDb db) : IBriefs
{
    private const int MaxNamed = 3;

    public string Type => "seizure";

    public async Task<IReadOnlyList<SigningBrief>> Of(IReadOnlyList<string> ids, CancellationToken ct) =>
        (await db.Set<Seizure>().AsNoTracking().Where(each => ids.Contains(each.Id)).ToListAsync(ct)).ConvertAll(Of);

    private static SigningBrief Of(Seizure seizure)
    {
        var left = seizure.Left();
        var things =
            string.Join("、", left.Take(MaxNamed).Select(thing => $"{thing.Name} {thing.Quantity}")) + (left.Count > MaxNamed ? $"等 {left.Count} 项" : "");
        var (asked, rest) = seizure.State switch
        {
            SeizureState.Proposed => ($"批准{seizure.Word}", SigningBrief.Quote($"法定情形：{seizure.Ground}")),
            SeizureState.Unapproved => ($"补办{seizure.Word}批准", "不批准的，应当立即解除。"),
            SeizureState.Overdue => ($"解除{seizure.Word}", "期限已经届满，应当立即解除。"),
            _ => ($"{seizure.Word}的解除或者延长", SigningBrief.Quote(seizure.Report)),
        };
        var done = seizure.InEffectAt is { } at ? $"已于{PaperWords.Of(at)}" : "拟";
        return new(seizure.Id, seizure.Version, $"{asked}：{seizure.PartyName}", SigningBrief.Quote(seizure.Reason), $"{done}{seizure.Word}{things}。", rest)
        {
            Tag = "强制措施",
        };
    }
}
