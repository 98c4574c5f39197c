using Qingjian.Platform.Core.Access;

namespace Qingjian.Platform.Core.Corrections;

/// <summary>The contents of a form that distinguish one matter from another.</summary>
/// <param name="EnterpriseId">The enterprise, where one was chosen.</param>
/// <param name="Division">The county, where none was.</param>
/// <param name="Place">The place or whoever is meant, as it was typed.</param>
/// <param name="Text">What is wrong.</param>
/// <param name="OuterNumber">Number of the hotline's order that is being entered.</param>
public sealed record EnteredMatter(string? EnterpriseId = null, string? Division = null, string? Place = null, string? Text = null, string? OuterNumber = null);

/// <summary>A stored matter that a new one may repeat.</summary>
/// <param name="Number">Its number.</param>
/// <param name="State">Chinese word for its state.</param>
/// <param name="Path">Its page in the console.</param>
/// <param name="At">When it was entered.</param>
/// <param name="Matter">What it is about.</param>
public sealed record LikelyDouble(string Number, string State, string Path, DateTimeOffset At, EnteredMatter Matter);

/// <summary>The matters of one kind that are searched for duplicates.</summary>
/// <param name="Type">Entity type, as in its history entries.</param>
/// <param name="Reads">Permission needed to be shown these matters.</param>
/// <param name="Near">Those that are open or recent, at the same enterprise or in the same county.</param>
public sealed record DoubleSource(string Type, Permission Reads, Func<IServiceProvider, EnteredMatter, CancellationToken, Task<List<LikelyDouble>>> Near)
{
    /// <summary>Any such matter at the same enterprise is a duplicate, whatever its text.</summary>
    public bool FirmSuffices { get; init; }
}

/// <summary>Notices that a matter is entered twice. It is a hint: nothing is refused.</summary>
internal static class DoubleEntries
{
    private const int MaxResults = 5,
        MaxTextLength = 500;
    private const double SimilarThreshold = 0.5,
        SameThreshold = 0.85;

    internal sealed record Request(string Type, EnteredMatter Matter);

    /// <summary>A matter with the pairs of characters of its texts.</summary>
    internal sealed class ComparableMatter(EnteredMatter matter)
    {
        private readonly EnteredMatter matter = matter;
        private readonly HashSet<(char, char)> place = ToCharPairs(matter.Place),
            text = ToCharPairs(matter.Text);

        /// <summary>Whether two matters have similar texts about one enterprise or place, or nearly identical texts in one county without naming different
        /// enterprises or places.</summary>
        public bool IsLike(ComparableMatter other)
        {
            if (!string.IsNullOrEmpty(matter.EnterpriseId) && !string.IsNullOrEmpty(other.matter.EnterpriseId))
                return matter.EnterpriseId == other.matter.EnterpriseId && Likeness(text, other.text) >= SimilarThreshold;
            if (!string.IsNullOrEmpty(matter.Division) && matter.Division != other.matter.Division)
                return false;
            return place.Count == 0 || other.place.Count == 0
                ? Likeness(text, other.text) >= SameThreshold
                : Likeness(place, other.place) >= SimilarThreshold && Likeness(text, other.text) >= SimilarThreshold;
        }
    }

    // The text may name an informant, so it travels in a body.
    internal static async Task<Ok<List<LikelyDouble>>> Handle(Request request, CallerContext caller, HttpContext http, CancellationToken ct)
    {
        var sources = http.RequestServices.GetServices<DoubleSource>();
        if (sources.FirstOrDefault(each => each.Type == request.Type) is not { } source || !caller.Current.May(source.Reads))
            return TypedResults.Ok(new List<LikelyDouble>());
        var candidates = await source.Near(http.RequestServices, request.Matter, ct);
        var firmSuffices = source.FirmSuffices && !string.IsNullOrEmpty(request.Matter.EnterpriseId);
        var entered = new ComparableMatter(request.Matter);
        return TypedResults.Ok(candidates.Where(each => firmSuffices || entered.IsLike(new(each.Matter))).Take(MaxResults).ToList());
    }

    // The share of pairs of neighbouring characters that two texts have in common (Dice).
    private static double Likeness(HashSet<(char, char)> first, HashSet<(char, char)> second) =>
        first.Count == 0 || second.Count == 0 ? 0 : 2.0 * first.Count(second.Contains) / (first.Count + second.Count);

    private static HashSet<(char, char)> ToCharPairs(string? text)
    {
        var letters = UserInput.NameKey(text is { Length: > MaxTextLength } ? text[..MaxTextLength] : text ?? "").Where(char.IsLetterOrDigit).ToList();
        return [.. letters.Zip(letters.Skip(1))];
    }
}
