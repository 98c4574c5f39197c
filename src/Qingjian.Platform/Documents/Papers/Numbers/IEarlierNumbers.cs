namespace Qingjian.Platform.Documents.Papers.Numbers;

/// <summary>Numbers of papers that this program did not give: those that were imported, and those typed on site. Each series goes on above the highest of
/// them. Register with <c>AddScoped&lt;IEarlierNumbers, …&gt;()</c>.</summary>
public interface IEarlierNumbers
{
    /// <summary>Every such number whose text contains the year, as it was written and from every area.</summary>
    Task<IReadOnlyList<string>> ListForYear(int year, CancellationToken ct);
}
