using Qingjian.Matters.Contract;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>The requirements on two officers beyond their certificates: neither is barred, each can operate at least one of the devices that the task needs,
/// together they can operate all, and one of them can write the record.</summary>
internal sealed class CrewFitness(IAssignmentBars bars, IDeviceSkills skills, IPostHolders holders)
{
    private static readonly string[] Fields = ["lead", "second"];

    private static readonly Rule<bool> RecordWriterRule = new(
        "crew-cannot-write",
        "两人中有一人能够制作笔录",
        "",
        bothUnable => bothUnable,
        $"两人均{RecordWriters.NoPostMessage}。请更换一人，或请管理员为其中一人添加该岗位。"
    )
    {
        Field = "second",
    };

    public static string DescribeMissingSkills(IEnumerable<TaskDevice> devices) => $"没有{string.Join("、", devices.Select(each => each.Name))}的操作资格";

    /// <summary>Sets the kinds of device that the task needs; null leaves them unchanged.</summary>
    public Refusal? SetDevices(FieldTask task, IReadOnlyList<string>? codes)
    {
        if (codes is null)
            return null;
        if (codes.Except(skills.Kinds.Select(kind => kind.Code)).Any())
            return Refusal.OfField("device-unknown", "devices", "装备目录中没有所选的装备，请刷新后重新选择。");
        task.Devices = [.. skills.Kinds.Where(kind => codes.Contains(kind.Code))];
        return null;
    }

    public async Task<Refusal?> CheckCrew(FieldTask task, IReadOnlyList<CrewMember> crew, DateOnly day, CancellationToken ct)
    {
        List<string> people = [.. crew.Select(member => member.PersonId)];
        var (barReasons, skillsByPerson) = (await bars.FindBars(day, people, ct), await skills.LoadQualifications(day, people, ct));
        foreach (var (field, member) in Fields.Zip(crew))
        {
            if (barReasons.TryGetValue(member.PersonId, out var why))
                return Refusal.OfField("officer-barred", field, $"{member.Name}{why}，请另选一人。");
            if (task.Devices.Count > 0 && !task.Devices.Any(device => skillsByPerson[member.PersonId].Contains(device.Code)))
                return Refusal.OfField("device-unqualified", field, $"{member.Name}{DescribeMissingSkills(task.Devices)}，请另选一人。");
        }
        if (RecordWriterRule.CheckNow((await holders.ListUnableToWrite(ct)).IsSupersetOf(people)) is { } unable)
            return unable;
        var uncoveredDevices = task.Devices.Where(device => !people.Exists(person => skillsByPerson[person].Contains(device.Code))).ToList();
        return uncoveredDevices.Count == 0
            ? null
            : Refusal.OfField("device-unqualified", "second", $"两人均{DescribeMissingSkills(uncoveredDevices)}，请更换一人。");
    }
}
