namespace Qingjian.Registry.Contract;

/// <summary>Administrative divisions and industry classes by code, from the shipped tables, with the bureau's development zones; in memory.</summary>
public interface IDivisions
{
    /// <summary>One division, or null.</summary>
    Division? Find(string code);

    /// <summary>Name from the city down, e.g. 商洛市商州区; the code itself when it is unknown.</summary>
    string NameOf(string code);

    /// <summary>The divisions directly below one, by code; provinces for null.</summary>
    IReadOnlyList<Division> ListChildren(string? code);

    /// <summary>Interprets a text as a place: 611002, 611002001005, 商州, 陕西省商洛市商州区城关街道北新街1号, a former name. A place of the same name in another city is never
    /// chosen. Imports use <see cref="Imports.Cells.ReadDivision"/>.</summary>
    /// <param name="typed">As typed.</param>
    /// <param name="scope">Leading digits of the caller's area.</param>
    PlaceReading Read(string typed, string scope);

    /// <summary>The code of the one division that <see cref="Read"/> finds; what was typed where it finds none, or several.</summary>
    /// <param name="typed">As typed.</param>
    /// <param name="scope">Only within this area: leading digits of its code.</param>
    string CodeOf(string? typed, string scope);

    /// <summary>The development zone, else the county, else the city that a place lies in (degrees CGCS2000); null where no border is known.</summary>
    string? Locate(double longitude, double latitude);

    /// <summary>Whether the border of a division is known: its own, or those of all its parts.</summary>
    bool HasBorder(string code);

    /// <summary>The rings of a division's own border, each corner as longitude and latitude; none where it has none.</summary>
    IReadOnlyList<double[][]> BorderOf(string code);

    /// <summary>Whether a place lies beyond doubt outside a division; false near its border, and where none is known.</summary>
    bool IsOutside(string division, double longitude, double latitude);

    /// <summary>Chinese name of an industry code (one letter to four digits); the code itself when it is unknown.</summary>
    string IndustryName(string code);

    /// <summary>Codes of all industries, in the order of the standard.</summary>
    IEnumerable<string> IndustryCodes { get; }
}

/// <summary>The interpretation of the name or code of a place.</summary>
/// <param name="Fitting">Divisions in the caller's area, or above it.</param>
/// <param name="Why">A sentence: why none fits, why several do, or how the one was found where that is not plain.</param>
public sealed record PlaceReading(IReadOnlyList<Division> Fitting, string? Why)
{
    /// <summary>The division outside the caller's area that the text names.</summary>
    public Division? Elsewhere { get; init; }
}

/// <summary>One division.</summary>
/// <param name="Code">6, 9 or 12 digits.</param>
/// <param name="Name">Own name, e.g. 商州区.</param>
/// <param name="Parent">Code of the division above; null for a province.</param>
/// <param name="Level">province, city, county or township.</param>
public sealed record Division(string Code, string Name, string? Parent, string Level);
