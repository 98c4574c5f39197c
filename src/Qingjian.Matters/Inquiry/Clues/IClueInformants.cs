namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>Knows the informants of a clue, also those of the complaints behind it.</summary>
internal interface IClueInformants
{
    /// <summary>Masks the informants in a text that officers wrote on a clue, so that the text may leave the bureau.</summary>
    Task<string?> MaskInformants(Clue clue, string? text, CancellationToken ct);
}
