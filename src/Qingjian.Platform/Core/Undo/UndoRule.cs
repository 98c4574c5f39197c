using Microsoft.EntityFrameworkCore.ChangeTracking;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Undo;

/// <summary>What a room knows about taking back the records of one table, beyond what <see cref="UndoTraces"/> sees by itself: what follows from them
/// without naming their id. A table may have rules of several rooms, and most have none. Register it as a scoped <see cref="UndoRule"/>.</summary>
public abstract class UndoRule
{
    /// <summary>The table, e.g. <c>ambient_site</c>.</summary>
    public abstract string Table { get; }

    /// <summary>Several rows of a file use one such record. It keeps no row from going, and goes itself once nothing needs it.</summary>
    public virtual bool Shared => false;

    /// <summary>The words of these rows are not for everybody who may take them back.</summary>
    public virtual bool Secret => false;

    /// <summary>Columns that name such a record under another name than its own, or that mean something special.</summary>
    public virtual IReadOnlyList<Reference> References => [];

    /// <summary>Console address of a record without a life.</summary>
    public virtual string? PathOf(ImportedRecord record) => null;

    /// <summary>Calls <see cref="ImportedRecord.Stays"/> on those that something rests on. It changes nothing.</summary>
    public virtual Task Hold(IReadOnlyList<ImportedRecord> records, CancellationToken ct) => Task.CompletedTask;

    /// <summary>These are marked for removal or have their former values again. Whatever is changed here goes into the same commit.</summary>
    public virtual Task Undoing(IReadOnlyList<ImportedRecord> records, CancellationToken ct) => Task.CompletedTask;

    /// <summary>After that commit.</summary>
    public virtual Task Undone(IReadOnlyList<ImportedRecord> records, CancellationToken ct) => Task.CompletedTask;
}

/// <summary>A column that names records of another table.</summary>
/// <param name="Table">Null for every table with such a column.</param>
/// <param name="Column">The column.</param>
/// <param name="Way">What it means for a record that is named there.</param>
/// <param name="Why">Why that stays, in Chinese.</param>
/// <param name="Property">By which the record is named, if not by its key.</param>
public sealed record Reference(string? Table, string Column, ReferenceWay Way = ReferenceWay.Holds, string? Why = null, string? Property = null);

/// <summary>What it means for a record that it is named somewhere.</summary>
public enum ReferenceWay
{
    /// <summary>It stays.</summary>
    Holds,

    /// <summary>What names it was worked out from it alone, and is removed with it.</summary>
    GoesAlong,

    /// <summary>A log names it, which is neither changed nor a reason to stay.</summary>
    Logged,
}

/// <summary>A stored record that an import made or changed.</summary>
public sealed class ImportedRecord
{
    internal ImportedRecord(TracedChange change, EntityEntry entry, DateTimeOffset at) => (Change, Entry, At) = (change, entry, at);

    /// <summary>The record in its context.</summary>
    public EntityEntry Entry { get; }

    /// <summary>When it was imported.</summary>
    public DateTimeOffset At { get; }

    /// <summary>The import made it; otherwise it changed it.</summary>
    public bool Made => Change.Way == TraceWay.Added;

    internal TracedChange Change { get; }

    /// <summary>Why it stays; null while nothing keeps it.</summary>
    internal UndoLine? Reason { get; set; }

    /// <summary>The record, for its own room.</summary>
    public T As<T>() => (T)Entry.Entity;

    /// <summary>A text of the record, for a room that does not know its type.</summary>
    public string? Text(string property) => Entry.Property(property).CurrentValue as string;

    /// <summary>Keeps it, and its row of the file. The first reason is told.</summary>
    /// <param name="why">In Chinese, with what to do instead.</param>
    /// <param name="path">Console address of what rests on it.</param>
    public void Stays(string why, string? path = null) => Reason ??= new(null, "", path, why);
}
