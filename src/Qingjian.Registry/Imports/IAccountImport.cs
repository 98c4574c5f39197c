using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.People.SignIn;

namespace Qingjian.Registry.Imports;

/// <summary>A kind whose rows open accounts and assign posts. Each row is compared with all others and hashing each password takes time, so a list is at most
/// one part, and it replaces the list that was waiting. Importing and undoing ask for the password again if the policy requires it.</summary>
internal interface IAccountImport : IUndoingKind
{
    /// <summary>All rows of the list; set before <see cref="IImportKind.Begin"/>.</summary>
    IReadOnlyList<ImportRow> Rows { set; }

    /// <summary>Stores the good rows. Rows imported a second time are merged with what is stored.</summary>
    /// <returns>The rows that go on waiting, and one slip for each new account.</returns>
    Task<Outcome<(List<ImportRow> Left, List<PasswordSlip> Slips)>> ImportAccounts(CancellationToken ct);
}
