namespace Qingjian.Platform.Papers;

/// <summary>Numbers of papers that the bureau issued before it used this program, and brought in. Each series goes on above the highest of them. Register
/// with <c>AddScoped&lt;IEarlierNumbers, …&gt;()</c>.</summary>
public interface IEarlierNumbers
{
    /// <summary>Every such number in whose text the year stands, as it was written and from every area.</summary>
    Task<IReadOnlyList<string>> Of(int year, CancellationToken stop);
}
