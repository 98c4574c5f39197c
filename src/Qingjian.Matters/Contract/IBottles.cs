namespace Qingjian.Matters.Contract;

/// <summary>The samples of inspections, for the laboratory. Scoped to the caller.</summary>
public interface IBottles
{
    /// <summary>The bottles that have no result yet and are not void, the latest first.</summary>
    Task<IReadOnlyList<InspectionBottle>> ListWaiting(CancellationToken ct);
}

/// <summary>A bottle as an analyst may know it: by its code, without the name of whoever was inspected.</summary>
/// <param name="Code">What stands on its label.</param>
/// <param name="Seal">Number of its seal.</param>
/// <param name="Factors">What it is to be analysed for, as the officer wrote it.</param>
public sealed record InspectionBottle(string Id, string InspectionId, string Code, string Seal, string Factors, DateTimeOffset TakenAt, string TakenBy);

/// <summary>Implemented by the laboratory module: lists its records that belong to inspections, so that they are sealed with a case.</summary>
public interface ILaboratoryRecords
{
    /// <summary>Ids of the records on bottles of these inspections, and of their files, whatever the caller's area.</summary>
    Task<IReadOnlyList<string>> ListRecordIds(IReadOnlyCollection<string> inspectionIds, CancellationToken ct);
}
