using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.People.SignIn;

namespace Qingjian.Registry.Imports;

/// <summary>A kind whose rows open accounts and give posts. Each row is held against all others and each password takes time, so a list is one part at
/// most, and takes the place of the one that waited. Taking and undoing ask for the password again where the policy says so.</summary>
internal interface IAccountImport : IUndoingKind
{
    /// <summary>All rows of the list; set before <see cref="IImportKind.Begin"/>.</summary>
    IReadOnlyList<ImportRow> Rows { set; }

    /// <summary>Stores the good ones of the rows. Taken a second time, they join what is there.</summary>
    /// <returns>The rows that go on waiting, and one slip for each new account.</returns>
    Task<Outcome<(List<ImportRow> Left, List<PasswordSlip> Slips)>> Take(CancellationToken ct);
}
