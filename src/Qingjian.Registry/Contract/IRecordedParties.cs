namespace Qingjian.Registry.Contract;

/// <summary>What officers wrote down of the party in sealed inspection records.</summary>
public interface IRecordedParties
{
    /// <summary>Lists the parties in the records that the caller sees, the latest first. A corrected record is left out, because the correction is free
    /// text.</summary>
    Task<IReadOnlyList<RecordedParty>> ListParties(IReadOnlyCollection<string> enterpriseIds, CancellationToken ct);
}

/// <summary>The party as one record names it; a field that was not filled is empty.</summary>
/// <param name="EnterpriseId">The source that was visited.</param>
/// <param name="Number">Number of the record.</param>
/// <param name="CreditCode">统一社会信用代码.</param>
/// <param name="Address">地址.</param>
/// <param name="LegalRepresentative">法定代表人.</param>
public sealed record RecordedParty(string EnterpriseId, string Number, string CreditCode, string Address, string LegalRepresentative);
