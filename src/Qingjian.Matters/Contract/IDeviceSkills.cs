namespace Qingjian.Matters.Contract;

/// <summary>Which kinds of device there are, and who is qualified to work with them.</summary>
public interface IDeviceSkills
{
    /// <summary>The kinds that a task may need.</summary>
    IReadOnlyList<TaskDevice> Kinds { get; }

    /// <summary>By id of each of these people: codes of the kinds that he is qualified for on a Beijing day.</summary>
    Task<ILookup<string, string>> LoadQualifications(DateOnly day, IReadOnlyCollection<string> personIds, CancellationToken ct);
}

/// <summary>A kind of device, as a task names it.</summary>
public sealed record TaskDevice(string Code, string Name);
