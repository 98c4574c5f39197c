namespace Qingjian.Registry.Contract;

/// <summary>Reasons that keep an officer from new work although his certificate is valid. What he has done stays valid.</summary>
public interface IAssignmentBars
{
    /// <summary>By id of each of these people who is barred on a Beijing day: why, in Chinese and without his name.</summary>
    Task<IReadOnlyDictionary<string, string>> FindBars(DateOnly day, IReadOnlyCollection<string> personIds, CancellationToken ct);

    /// <summary>Those of these people whose post training is overdue on a Beijing day: their certificates have lapsed until it is made up or entered.</summary>
    Task<IReadOnlySet<string>> ListUntrained(DateOnly day, IReadOnlyCollection<string> personIds, CancellationToken ct);

    /// <summary>By id of these people, the stretches up to a Beijing day in which they were <see cref="ListUntrained"/>; both ends are included.</summary>
    Task<ILookup<string, (DateOnly From, DateOnly To)>> ListLapses(DateOnly until, IReadOnlyCollection<string> personIds, CancellationToken ct);

    /// <summary>By id of these people, the periods up to a Beijing day in which they were lent to another unit; both ends are included.</summary>
    Task<ILookup<string, (DateOnly From, DateOnly To)>> ListSecondments(DateOnly until, IReadOnlyCollection<string> personIds, CancellationToken ct);
}
