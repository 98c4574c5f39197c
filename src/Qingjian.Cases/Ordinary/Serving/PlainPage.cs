using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>The page in plain words of a served paper, as it stood on the day of service: what happens to the case later does not change it.</summary>
internal sealed class PlainPage : IDivisionScoped
{
    /// <summary>Id of the paper.</summary>
    public required string Id { get; init; }
    public required string Division { get; init; }

    /// <summary>JSON of a <c>PaperContent</c>.</summary>
    [Encrypted("制发的文书")]
    public required string Content { get; init; }
}
