namespace Qingjian.Registry.Contract;

/// <summary>Entities that are located at sources and shown there on the map while they are open, such as clues and tasks. Modules with such entities register a
/// layer.</summary>
public interface IMapLayer
{
    /// <summary>Name of the layer in addresses, e.g. <c>clues</c>.</summary>
    string Key { get; }

    /// <summary>Who may see it.</summary>
    Permission Duty { get; }

    /// <summary>What is open in the area of the caller of the present scope, the latest first.</summary>
    Task<IReadOnlyList<MapMark>> ListMarks(CancellationToken ct);
}

/// <summary>One entity on the map.</summary>
/// <param name="EnterpriseId">The source at which it lies; null when it belongs to none.</param>
/// <param name="Title">Its number and whom it is about.</param>
/// <param name="Kind">What it is, Chinese: 群众举报, 任务.</param>
/// <param name="State">Where it stands, Chinese.</param>
/// <param name="Tone">Colour of the state.</param>
/// <param name="Path">Its page in the console.</param>
public sealed record MapMark(string? EnterpriseId, string Title, string Kind, string State, Tone Tone, string Path)
{
    /// <summary>Where it was seen and the division of that place; it stands there instead of at its source.</summary>
    public (double Longitude, double Latitude, string Division)? At { get; init; }
}
