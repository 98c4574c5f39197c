using Microsoft.EntityFrameworkCore.Infrastructure;

namespace Qingjian.Platform.Core.Storage;

// The support that a context gives to answers shared between people.
public abstract partial class ModuleDb
{
    // A placeholder that no list of readers or guests contains.
    private const string Nameless = "|-|";

    private TableReads? Sharing => TableReads.Current is { } reads && reads.PersonId == caller.Current.PersonId ? reads : null;

    /// <summary>Records that a table is read by plain SQL, so that a shared answer expires when the table is written.</summary>
    public static void ReadsPlainly(string table) => TableReads.Current?.Add([table]);

    /// <summary>Records that a table was written by plain SQL on this context's connection.</summary>
    public void WrotePlainly(string table) =>
        this.GetService<IDbContextOptions>().FindExtension<CoreOptionsExtension>()?.Interceptors?.OfType<TableWrites>().FirstOrDefault()?.Wrote(this, table);
}
