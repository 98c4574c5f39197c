namespace Qingjian.Platform.Documents.Papers.Numbers;

/// <summary>The last number that an agency had used in one series and year before it numbered its papers here, as somebody entered it.</summary>
internal sealed class NumberStart
{
    public required string Division { get; init; }

    /// <summary>The series, by its word in <c>law/documents</c>.</summary>
    public required string Kind { get; init; }
    public int Year { get; init; }

    /// <summary>代字 at the time of the entry. Another agency that writes the same words also continues above this number.</summary>
    public required string Lead { get; set; }

    /// <summary>The last number that was issued elsewhere; zero for none.</summary>
    public int Used { get; set; }
}
