using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.People;

namespace Qingjian.Registry.Staffing;

/// <summary>The severity of a remark on a row of the sheet of people.</summary>
internal enum PeopleRemarkKind
{
    /// <summary>The row is not imported until it is corrected.</summary>
    Fault,

    /// <summary>The row is imported, but somebody should look at it.</summary>
    Doubt,

    /// <summary>Says how the row was interpreted.</summary>
    Note,
}

/// <summary>One click that settles a remark: it puts <paramref name="Value"/> into the remark's cell.</summary>
internal sealed record PeopleFix(string Word, string Value);

/// <param name="Column">Title of the column; empty for the whole row.</param>
internal sealed record PeopleRemark(PeopleRemarkKind Kind, string Column, string Message, IReadOnlyList<PeopleFix> Fixes);

/// <summary>A row of the sheet of people, with what importing it would write.</summary>
internal sealed class PlannedRow(ImportRow row)
{
    public ImportRow Row => row;
    public List<PeopleRemark> Remarks { get; } = [];
    public bool IsGood => Remarks.TrueForAll(remark => remark.Kind != PeopleRemarkKind.Fault);

    public required string Name { get; init; }

    /// <summary>The number of the certificate; empty for none.</summary>
    public required string Number { get; init; }

    /// <summary>The typed user name, else that of the person's account, else a proposed one; empty where the person gets no account.</summary>
    public required string UserName { get; set; }

    /// <summary>Whether the row says that it is the same person as a registered namesake; null where it does not say.</summary>
    public bool? IsSame { get; init; }
    public Organisation? Unit { get; set; }

    /// <summary>The stored person whom the row updates; null for a new person.</summary>
    public Person? Stored { get; set; }
    public Certificate? StoredCertificate { get; set; }

    /// <summary>The person's existing account.</summary>
    public KnownAccount? Account { get; set; }

    /// <summary>The person and his certificate as they will be.</summary>
    public Person? Person { get; set; }
    public Certificate? Certificate { get; set; }

    /// <summary>Posts that he does not hold yet.</summary>
    public List<Role> Roles { get; } = [];

    /// <summary>The new posts that will wait for the head's approval.</summary>
    public List<Role> Waiting { get; } = [];

    /// <summary>The result of parsing the row's cells.</summary>
    public CheckedRow? Read { get; set; }

    public bool OpensAccount => Account is null && Roles.Count > 0;

    public void AddFault(string column, string message, params IEnumerable<PeopleFix> fixes) =>
        Remarks.Add(new(PeopleRemarkKind.Fault, column, message, [.. fixes]));

    public void AddDoubt(string column, string message) => Remarks.Add(new(PeopleRemarkKind.Doubt, column, message, []));

    public void Note(string column, string message) => Remarks.Add(new(PeopleRemarkKind.Note, column, message, []));
}
