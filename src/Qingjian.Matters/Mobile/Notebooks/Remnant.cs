using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>What a phone knew of a file whose storing was cut off, and which it could not finish because its key was lost.</summary>
/// <param name="ItemId">Its question.</param>
/// <param name="MadeAt">When the phone says that the file was made, by its own clock.</param>
internal sealed record Remnant(ExhibitMedium Medium, string Name, string? ItemId, DateTimeOffset MadeAt)
{
    /// <summary>Parses a remnant; null if the text is not a valid remnant.</summary>
    public static Remnant? TryParse(string text)
    {
        try
        {
            return JsonSerializer.Deserialize<Remnant>(text, SignedSheet.ReadOptions) is { } read && Enum.IsDefined(read.Medium) ? read : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
