namespace Qingjian.Matters.Inquiry.Tasks;

internal enum Joining
{
    [Label("协同检查")]
    Partner,

    [Label("采样")]
    Sampler,

    [Label("抄送")]
    Informed,
}

/// <summary>Somebody on a task beside its two officers.</summary>
/// <param name="Division">The area of the companion's unit.</param>
/// <param name="Note">What the companion found or sampled; null until the companion reports it.</param>
internal sealed record Companion(string PersonId, string Name, string Unit, string Division, Joining Joining, string? Note = null)
{
    /// <summary>Whether the companion is an officer of another city, who does not read the task.</summary>
    public bool FromElsewhere { get; init; }

    public bool OwesNote() => Joining != Joining.Informed && Note is null;

    /// <summary>A companion gets a copy of the task while it runs. A companion who goes along is asked to report once the officers have arrived.</summary>
    public IEnumerable<InboxEntry> InboxEntries(FieldTask task, InboxEntry step)
    {
        if (FromElsewhere)
            yield break;
        yield return step with
        {
            Box = InboxBox.Copied,
            People = [PersonId],
            Division = Division,
        };
        if (OwesNote() && task.ArrivedAt is { } since)
            yield return new InboxEntry("登记协同情况", since, WorkGroup.Other)
            {
                Permission = Permission.RegisterClues,
                People = [PersonId],
                Division = Division,
            };
    }
}
