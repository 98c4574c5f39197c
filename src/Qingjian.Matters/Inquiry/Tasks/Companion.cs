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
/// <param name="Division">Area of his unit.</param>
/// <param name="Note">What he found or sampled; null until he says so.</param>
internal sealed record Companion(string PersonId, string Name, string Unit, string Division, Joining Joining, string? Note = null)
{
    /// <summary>He is an officer of another city, who does not read the task.</summary>
    public bool FromElsewhere { get; init; }

    public bool OwesNote() => Joining != Joining.Informed && Note is null;

    /// <summary>He is told of the task while it runs; whoever goes along says what he did once the officers were there.</summary>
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
