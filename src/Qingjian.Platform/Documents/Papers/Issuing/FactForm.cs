namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>A paper that is a form of facts, one below the other.</summary>
internal static class FactForm
{
    /// <summary>A refusal that lists the missing facts that the law requires; null when none is missing.</summary>
    public static Refusal? CheckRequiredFacts(PaperKind kind, IReadOnlyList<Field> facts)
    {
        var missing = kind.RequiredFields.Except(facts.Where(fact => !string.IsNullOrWhiteSpace(fact.Value)).Select(fact => fact.Label)).ToList();
        return missing.Count == 0 ? null : Refusal.Of("fact-missing", $"《{kind.Name}》须写明{string.Join("、", missing)}，目前尚未填写，请补充后再办理。");
    }

    /// <summary>Builds the form. If nobody signs in it, agency and date are printed below.</summary>
    public static IReadOnlyList<Block> BuildBlocks(PaperHead head, IReadOnlyList<Field> facts) =>
        [
            new Form([
                .. facts.Select(fact => new FormRow(
                    [string.IsNullOrWhiteSpace(fact.Value) ? fact with { Value = "无" } : fact],
                    fact.Signature is null ? 1 : 3
                )),
            ]),
            .. facts.Any(fact => fact.Signature is not null) ? Array.Empty<Block>() : [head.Sign],
        ];
}
