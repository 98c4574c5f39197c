using Qingjian.Evidence.Draws;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Cases.Quality.Scoring;

internal enum ReviewRoundState
{
    [Label("待抽取", Tone.Near)]
    Sealed,

    [Label("已抽取", Tone.Good)]
    Drawn,

    [Label("已作废", Tone.Paused)]
    Void,
}

/// <summary>评查批次: closed cases of one kind are listed and the list is sealed; a public value that nobody knew then decides which are scored.</summary>
internal sealed class ReviewRound : IStateful<ReviewRoundState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public ReviewRoundState State { get; set; }
    public long Version { get; set; }
    public required string Number { get; init; }
    public DossierKind Kind { get; init; }

    /// <summary>First and last Beijing day on which its cases were closed.</summary>
    public DateOnly ClosedFrom { get; init; }
    public DateOnly ClosedTo { get; init; }

    /// <summary>Cases on the list.</summary>
    public int Listed { get; init; }

    /// <summary>How many of them are drawn.</summary>
    public int Picked { get; init; }

    /// <summary>SHA-256 of the list and of the secret, in hex.</summary>
    public required string PoolDigest { get; init; }
    public required string SecretDigest { get; init; }

    /// <summary>What the public value is, and the Beijing day on which it becomes known.</summary>
    public required string ValueName { get; init; }
    public DateOnly ValueOn { get; init; }
    public string? Value { get; set; }
    public DateTimeOffset SealedAt { get; init; }

    public InboxSummary DescribeForInbox() =>
        new(
            "review-round",
            "评查批次",
            $"{Number} {Kind.InChinese()}",
            "",
            State.InChinese(),
            $"/review-rounds/{Id}",
            State == ReviewRoundState.Sealed
                ? [new InboxEntry("抽取案卷", SealedAt) { Permission = Permission.ScoreFiles, ShowsFrom = BeijingTime.StartOf(ValueOn) }]
                : []
        );
}

/// <summary>The list and the secret of a round, stored in a separate row because the list is long.</summary>
internal sealed class ReviewPool
{
    /// <summary>The id of the round.</summary>
    public required string Id { get; init; }

    /// <summary>Text of a <see cref="DrawPool"/>.</summary>
    public required string Text { get; init; }

    [Encrypted("随机抽取的密数", ByBox = true)]
    public required string SealedSecret { get; init; }

    public static ReviewPool Of(string id, string text, byte[] secret, SecretBox secrets) =>
        new()
        {
            Id = id,
            Text = text,
            SealedSecret = secrets.Seal(Convert.ToHexStringLower(secret)),
        };

    public IReadOnlyList<DrawPick> Draw(string value, SecretBox secrets) => Drawing.Run(Text, Convert.FromHexString(secrets.Open(SealedSecret)), value);
}
