namespace Qingjian.Platform.Operations.Schedule;

/// <summary>Completes when the code of the main pages has been compiled after a start. The jobs that are due wait for it, because they would take the
/// processor from the first people.</summary>
public sealed record WarmUpEnd(Task Reached);
