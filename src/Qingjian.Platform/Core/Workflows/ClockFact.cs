namespace Qingjian.Platform.Core.Workflows;

/// <summary>The facts that the clock supplies to any form. They are for what is usually entered as it happens.</summary>
public enum ClockFact
{
    /// <summary>The present Beijing day.</summary>
    Today,

    /// <summary>The present instant.</summary>
    Now,
}

internal sealed class ClockFactSource : FactSource<ClockFact>
{
    protected override Task<KnownValue?> Find(ClockFact fact, OpenedForm form) =>
        Task.FromResult<KnownValue?>(fact == ClockFact.Today ? form.ProposeToday() : new(form.Now, "默认为当前时间，事后补登时请修改", Path: null));
}
