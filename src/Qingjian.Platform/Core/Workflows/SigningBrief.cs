using Qingjian.Platform.Core.Rules;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>What a head reads before he signs: one paragraph that is made from the record.</summary>
/// <param name="Id">Of the thing.</param>
/// <param name="Version">Of the thing as the paragraph describes it; it is sent with the act.</param>
/// <param name="Title">What is asked.</param>
/// <param name="Why">The beginning of the paragraph.</param>
/// <param name="Decisive">The fact that decides, which follows it in bold.</param>
/// <param name="Rest">The end of the paragraph.</param>
public sealed record SigningBrief(string Id, long Version, string Title, string Why, string Decisive, string Rest)
{
    private const int LongestQuote = 110;

    /// <summary>Names of those who wait.</summary>
    public string? Waiting { get; init; }

    /// <summary>Where it came from or what it is, in a word.</summary>
    public string? Tag { get; init; }

    /// <summary>In a few words, what calls for a closer look. Such a thing is never signed with others.</summary>
    public string? Warning { get; init; }

    /// <summary>How it is signed from its row; null for what is opened first, as every decision and compulsory measure is.</summary>
    public RoutineAction? Routine { get; init; }

    /// <summary>Its section and deadline, where they follow from another thing and are newer here than in its inbox item.</summary>
    public WorkGroup? Group { get; init; }

    /// <inheritdoc cref="Group" />
    public DateTimeOffset? NeededBy { get; init; }

    /// <summary>What somebody wrote, as one line with a full stop; a long text is cut and ends in dots. Empty for none.</summary>
    public static string Quote(string? text)
    {
        var line = string.Join(' ', (text ?? "").Split(['\n', '\r'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
            .TrimEnd('。', '；', '，');
        return line.Length == 0 ? ""
            : line.Length <= LongestQuote ? $"{line}。"
            : line.LastIndexOf('。', LongestQuote) is > LongestQuote / 4 and var end ? $"{line[..end]}……"
            : $"{line[..(char.IsHighSurrogate(line[LongestQuote - 1]) ? LongestQuote - 1 : LongestQuote)]}……";
    }
}

/// <summary>The act on many by which a routine thing is signed.</summary>
/// <param name="Act">Its name in camel case.</param>
/// <param name="Word">Chinese word for the button.</param>
/// <param name="Paper">What is signed, e.g. 立案审批表.</param>
/// <param name="Follows">What follows from it, in a few words.</param>
public sealed record RoutineAction(string Act, string Word, string Paper, string Follows)
{
    /// <summary>The act records an opinion. Signing from the row records the word of the button as that.</summary>
    public bool TakesOpinion { get; init; }

    /// <summary>Name of the act that sends it back with a reason; null where that is done on its page.</summary>
    public string? Back { get; init; }
}

/// <summary>Makes the briefs of one kind of thing. Register with <c>AddScoped&lt;IBriefs, …&gt;()</c>.</summary>
public interface IBriefs
{
    /// <summary>The <see cref="IStateMachine.Type"/> of the things.</summary>
    string Type { get; }

    /// <summary>Of those of some things that the caller sees and that wait for a signature.</summary>
    Task<IReadOnlyList<SigningBrief>> Of(IReadOnlyList<string> ids, CancellationToken ct);
}

internal static class Briefs
{
    private static readonly Rule<SigningBrief>[] Rules =
    [
        new("taken-singly", "带提示的事项单独签批", "", brief => brief.Warning is { } warning ? $"{warning}，须打开后单独签批。" : null),
    ];

    public static async Task<IReadOnlyList<SigningBrief>> BriefsOf(
        this IServiceProvider scope,
        string type,
        IReadOnlyList<string> ids,
        CancellationToken ct
    ) => scope.GetServices<IBriefs>().FirstOrDefault(each => each.Type == type) is { } briefs ? await briefs.Of(ids, ct) : [];

    /// <summary>By id and act, why a thing with a warning is left out of many.</summary>
    public static async Task<Dictionary<(string Id, string Act), Refusal>> Warned(
        this IServiceProvider scope,
        string type,
        IReadOnlyList<string> ids,
        CancellationToken ct
    ) =>
        (
            from brief in await scope.BriefsOf(type, ids, ct)
            where brief.Routine is not null
            let why = scope.GetRequiredService<PlatformDb>().CheckNow(Rules, brief)
            where why is not null
            select ((brief.Id, brief.Routine!.Act), why)
        ).ToDictionary();
}
