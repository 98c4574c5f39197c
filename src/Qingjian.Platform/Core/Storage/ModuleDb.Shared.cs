using Microsoft.EntityFrameworkCore.Infrastructure;

namespace Qingjian.Platform.Core.Storage;

// The support that a context gives to answers shared between people.
public abstract partial class ModuleDb
{
    // A placeholder that no list of readers or guests contains.
    private const string NoPerson = "|-|";

    private TableReads? SharedReads => TableReads.Current is { } reads && reads.PersonId == caller.Current.PersonId ? reads : null;

    /// <summary>Records that a table is read by plain SQL, so that a shared answer expires when the table is written.</summary>
    public static void NotePlainRead(string table) => TableReads.Current?.Add([table]);

    /// <summary>Records that a table was written by plain SQL on this context's connection.</summary>
    public void NotePlainWrite(string table) =>
        this.GetService<IDbContextOptions>()
            .FindExtension<CoreOptionsExtension>()
            ?.Interceptors?.OfType<TableWrites>()
            .FirstOrDefault()
            ?.RecordWrite(this, table);
}
