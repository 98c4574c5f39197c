using Microsoft.EntityFrameworkCore.Infrastructure;

namespace Qingjian.Platform.Core.Storage;

// What answers that are shared between people need of a context.
public abstract partial class ModuleDb
{
    // No list of readers or guests holds it.
    private const string Nameless = "|-|";

    private TableReads? Sharing => TableReads.Current is { } reads && reads.PersonId == caller.Current.PersonId ? reads : null;

    /// <summary>Says that a table is read by plain SQL, so that a shared answer ends when it is written.</summary>
    public static void ReadsPlainly(string table) => TableReads.Current?.Add([table]);

    /// <summary>Says that a table was written by plain SQL on this context's connection.</summary>
    public void WrotePlainly(string table) =>
        this.GetService<IDbContextOptions>().FindExtension<CoreOptionsExtension>()?.Interceptors?.OfType<TableWrites>().FirstOrDefault()?.Wrote(this, table);
}
