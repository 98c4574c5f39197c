namespace Qingjian.Monitoring.Judging.Rules;

/// <summary>A verdict whose order waits until the legal desk has confirmed the shipped standards on which it rests.</summary>
internal sealed class HeldOrder
{
    /// <summary>Id of the verdict.</summary>
    public required string Id { get; init; }

    /// <summary>Word of the supervision rule that answers it.</summary>
    public required string Trigger { get; init; }

    /// <summary>Digests of the standards that were not confirmed.</summary>
    public IReadOnlyList<string> Standards { get; init; } = [];
}
