using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files;

/// <summary>A file opens for its uploader, and for whoever may read an entity that holds it; for nobody else. Each entity type declares here where it refers to
/// its files. An action that refers to a file must have found it by <see cref="FileStore.Find"/>: otherwise referring to a file would be enough to open
/// it.</summary>
public static class Attachments
{
    /// <summary>Rows of a kind name their files in a JSON column.</summary>
    /// <param name="services">The program's services.</param>
    /// <param name="property">Stored as JSON, with the ids in lists anywhere in it. A text that somebody typed beside them grants no access.</param>
    /// <param name="reader">The permission that the entity's page requires.</param>
    /// <param name="field">If the ids are not in lists of their own but in a field of objects: that field's name in the JSON.</param>
    public static IServiceCollection AddAttachments<TDb, T>(this IServiceCollection services, string property, Permission reader, string? field = null)
        where TDb : ModuleDb
        where T : class =>
        services.AddAttachments<TDb>(
            reader,
            (db, fileId) =>
            {
                var rows = db.Set<T>();
                var column = rows.EntityType.GetProperty(property).GetColumnName();
                var sql = $"SELECT * FROM {rows.EntityType.GetTableName()} WHERE {column} LIKE {{0}} OR {column} LIKE {{1}}";
                var (firstPrefix, laterPrefix) = field is null ? ("[", ",") : ($"{{\"{field}\":", $",\"{field}\":");
                return rows.FromSqlRaw(sql, $"%{firstPrefix}\"{fileId}\"%", $"%{laterPrefix}\"{fileId}\"%");
            },
            scansText: true
        );

    /// <summary>Rows of a kind name a file in a column of its own.</summary>
    /// <param name="services">The program's services.</param>
    /// <param name="reader">The permission that the entity's page requires.</param>
    /// <param name="findHolders">Queries the rows that the caller sees and that refer to the file with a given id.</param>
    public static IServiceCollection AddAttachments<TDb>(this IServiceCollection services, Permission reader, Func<TDb, string, IQueryable<object>> findHolders)
        where TDb : ModuleDb => services.AddAttachments(reader, findHolders, scansText: false);

    /// <summary>Declares that actions on entities of a type enter their files into the evidence log. Without this, such files open for those who read
    /// cases.</summary>
    public static IServiceCollection AddEnteredFiles(this IServiceCollection services, string objectType, Permission reader) =>
        services.AddSingleton(new EnteredBy(objectType, reader));

    private static IServiceCollection AddAttachments<TDb>(
        this IServiceCollection services,
        Permission reader,
        Func<TDb, string, IQueryable<object>> findHolders,
        bool scansText
    )
        where TDb : ModuleDb =>
        services.AddSingleton(new AttachedTo(reader, scansText, (scope, fileId, ct) => findHolders(scope.GetRequiredService<TDb>(), fileId).AnyAsync(ct)));
}

/// <summary>One entity type with attachments.</summary>
/// <param name="Reader">Who may read them.</param>
/// <param name="Searches">The check scans the texts of a table, so it runs last.</param>
/// <param name="Names">Whether an entity that the caller sees refers to a file.</param>
internal sealed record AttachedTo(Permission Reader, bool Searches, Func<IServiceProvider, string, CancellationToken, Task<bool>> Names);

/// <summary>Who may read the files that actions on entities of a type have entered into the evidence log.</summary>
internal sealed record EnteredBy(string ObjectType, Permission Reader);
