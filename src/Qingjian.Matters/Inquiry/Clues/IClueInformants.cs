namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>Knows the informants of a clue, also those of the complaints behind it.</summary>
internal interface IClueInformants
{
    /// <summary>What officers wrote on a clue, as it may leave the bureau.</summary>
    Task<string?> Without(Clue clue, string? text, CancellationToken ct);
}
