namespace Qingjian.Cases.Collection.Ledger;

/// <summary>Counts what is open as not yet due while no late fee has arisen. A case is marked as not posted, so <see cref="CatchUpLedger"/> then works
/// out its instalments.</summary>
internal sealed class FillNotYetDue(MainDatabase database) : IDataMigration
{
    public async Task<bool> Run(CancellationToken ct)
    {
        await database.Execute(
            """
            UPDATE matters_fine_stretch SET not_yet_due = CASE WHEN fee = 0 THEN imposed - paid - written_off - cancelled ELSE 0 END, posted_version = 0
            WHERE not_yet_due IS NULL
            """,
            ct
        );
        return true;
    }
}
