namespace Qingjian.Registry.Cameras;

/// <summary>Whether a camera answers. Its description and location are in the file of its source, as an entry of kind <c>camera</c>. A camera that the program
/// may not call has no state.</summary>
internal sealed class CameraState : IDivisionScoped, IOfEnterprise, IVersioned
{
    /// <summary>Id of the entry.</summary>
    public required string Id { get; init; }
    public required string Division { get; init; }
    public string? EnterpriseId { get; init; }

    /// <summary>Why it does not answer; empty while it does.</summary>
    public string Fault { get; set; } = "";

    /// <summary>Since when the camera has been answering, or not answering.</summary>
    public DateTimeOffset Since { get; set; }
    public long Version { get; set; }

    public string DescribeFault() => CameraLine.WantsAccount(Fault) ? Fault : $"未应答（{Fault}）";
}
