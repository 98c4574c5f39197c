using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Tracks;

/// <summary>Stores a message once, with its entry in the history of the task. The task itself does not change: a message never makes a page stale.</summary>
internal sealed class CrewLine(MattersDb db, Workflow<FieldTask> workflow, TrackLaw law, LiveSignals live)
{
    /// <param name="task">A task that has passed the access check of <see cref="CrewAccess"/>.</param>
    /// <param name="written">The id and times of the message.</param>
    /// <param name="kind">The kind of message.</param>
    /// <param name="text">The text of the message.</param>
    /// <param name="otherTaskId">The further task it is about.</param>
    /// <param name="ct">Cancels.</param>
    /// <returns>A refusal, or null when the message has been stored, now or earlier.</returns>
    public async Task<Refusal?> StoreMessage(
        FieldTask task,
        IPhoneMessage written,
        CrewMessageKind kind,
        string text,
        string? otherTaskId,
        CancellationToken ct
    )
    {
        if (CrewAccess.ValidatePhoneId(written.Id) is { } refusal)
            return refusal;
        var (me, now) = (db.Caller.PersonId, db.Now);
        var storedMessage = db.Set<CrewMessage>().Where(message => message.PersonId == me && message.Id == written.Id);
        if (await storedMessage.AnyAsync(ct))
            return null;
        var at = written.WrittenAt is { } onPhone ? new PhoneClock(written.SentAt, now).ToServerTime(onPhone) ?? now : now;
        var time = await TaskTime.Load(db, task, law.Rules, ct);
        if (!time.Contains(at) && !time.Contains(now))
            return Refusal.Of("outing-over", $"任务现在是“{task.State.InChinese()}”，执法人员不在外出期间，该条内容未记入。请直接联系执法人员。");
        var side = task.NotOfCrew(db.Caller) is null ? OutingSide.Crew : OutingSide.Headquarters;
        db.Add(
            new CrewMessage
            {
                PersonId = me,
                Id = written.Id,
                TaskId = task.Id,
                PersonName = db.Caller.Name,
                Side = side,
                Kind = kind,
                Text = text,
                OtherTaskId = otherTaskId,
                WrittenAt = at,
                ReceivedAt = now,
            }
        );
        var lateNote =
            (now - at).TotalMinutes < 2 ? "" : string.Create(CultureInfo.InvariantCulture, $"（{BeijingTime.ClockOf(at):M月d日 HH:mm}记下，联网后送达）");
        var (name, line) = kind switch
        {
            CrewMessageKind.Text => ("message", $"{side.InChinese()}消息"),
            CrewMessageKind.Call => ("call", text),
            CrewMessageKind.Leaving => ("leaving", text),
            _ => ("ask-along", text),
        };
        try
        {
            await workflow.Commit(
                task,
                workflow
                    .BeginChange(task, name, line + lateNote, ct)
                    .WithReason(kind == CrewMessageKind.Text ? text : null)
                    .AddEvidenceDetail(new { writtenAt = at })
            );
        }
        catch (DbUpdateException)
        {
            // The same message came twice at once.
            if (!await storedMessage.AnyAsync(ct))
                throw;
        }
        live.Raise(TracksModule.Topic);
        return null;
    }
}
