using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files;

/// <summary>
/// A file opens for its uploader, and for whoever may read a thing that holds it; for nobody else. Each kind of thing says here where it names its files.
/// The act that names one must have found it by <see cref="FileStore.Find"/>: else naming a file would be enough to open it.
/// </summary>
public static class Attachments
{
    /// <summary>Rows of a kind name their files in a JSON column.</summary>
    /// <param name="services">Those of the house.</param>
    /// <param name="property">Kept as JSON, with the ids in lists anywhere in it. A text that somebody typed beside them opens nothing.</param>
    /// <param name="reader">What the page of the thing asks.</param>
    /// <param name="field">Where the ids stand in no lists of their own but in a field of objects: its name in the JSON.</param>
    public static IServiceCollection AddAttachments<TDb, T>(this IServiceCollection services, string property, Permission reader, string? field = null)
        where TDb : ModuleDb
        where T : class =>
        services.AddAttachments<TDb>(
            reader,
            (db, fileId) =>
            {
                var rows = db.Set<T>();
                var column = rows.EntityType.GetProperty(property).GetColumnName();
                var naming = $"SELECT * FROM {rows.EntityType.GetTableName()} WHERE {column} LIKE {{0}} OR {column} LIKE {{1}}";
                var (first, further) = field is null ? ("[", ",") : ($"{{\"{field}\":", $",\"{field}\":");
                return rows.FromSqlRaw(naming, $"%{first}\"{fileId}\"%", $"%{further}\"{fileId}\"%");
            },
            searches: true
        );

    /// <summary>Rows of a kind name a file in a column of its own.</summary>
    /// <param name="services">Those of the house.</param>
    /// <param name="reader">What the page of the thing asks.</param>
    /// <param name="holding">Those that the caller sees and that name the file of an id.</param>
    public static IServiceCollection AddAttachments<TDb>(this IServiceCollection services, Permission reader, Func<TDb, string, IQueryable<object>> holding)
        where TDb : ModuleDb => services.AddAttachments(reader, holding, searches: false);

    /// <summary>The acts on things of a type enter their files into the evidence log. Without this, such files open for those who read cases.</summary>
    public static IServiceCollection AddEnteredFiles(this IServiceCollection services, string objectType, Permission reader) =>
        services.AddSingleton(new EnteredBy(objectType, reader));

    private static IServiceCollection AddAttachments<TDb>(
        this IServiceCollection services,
        Permission reader,
        Func<TDb, string, IQueryable<object>> holding,
        bool searches
    )
        where TDb : ModuleDb =>
        services.AddSingleton(new AttachedTo(reader, searches, (scope, fileId, ct) => holding(scope.GetRequiredService<TDb>(), fileId).AnyAsync(ct)));
}

/// <summary>One kind of things with attachments.</summary>
/// <param name="Reader">Who may read them.</param>
/// <param name="Searches">Asking it goes through the texts of a table, so it is asked last.</param>
/// <param name="Names">Whether one that the caller sees names a file.</param>
internal sealed record AttachedTo(Permission Reader, bool Searches, Func<IServiceProvider, string, CancellationToken, Task<bool>> Names);

/// <summary>Who reads the files that acts on things of a type have entered into the evidence log.</summary>
internal sealed record EnteredBy(string ObjectType, Permission Reader);
