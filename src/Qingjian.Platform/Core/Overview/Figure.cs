namespace Qingjian.Platform.Core.Overview;

/// <summary>A number shown to users, with its definition and a link to the rows that it counts.</summary>
/// <param name="Title">E.g. 反馈逾期.</param>
/// <param name="Value">The number; null where there is nothing to count from.</param>
/// <param name="Unit">E.g. 家.</param>
/// <param name="Definition">What is counted and what is not, in Chinese.</param>
/// <param name="Path">Console address of exactly the rows counted; the list behind it has the same address below <c>/api</c>.</param>
public record Figure(string Title, decimal? Value, string Unit, string Definition, string Path);
