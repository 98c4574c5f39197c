using System.Collections.Concurrent;
using Qingjian.Hj212;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>The numbers by which a logger without MN names itself in 1001.</summary>
internal sealed record Hardware(string LoggerNo, string CpuNo, string Mac1, string Mac2)
{
    private const int MaxNumberLength = 64;

    /// <summary>24 hexadecimal digits that are the same whenever this device applies, and so suitable as its MN.</summary>
    public string Fingerprint { get; } = Convert.ToHexString(SHA256.HashData(Encoding.ASCII.GetBytes($"{LoggerNo};{CpuNo};{Mac1};{Mac2}")), 0, 12);

    /// <summary>Null without a logger number, or with a number that could not be shown and sent back.</summary>
    public static Hardware? Of(in Packet packet)
    {
        string[] numbers = ["", "", "", ""];
        foreach (var pair in packet.Pairs)
        {
            if (pair.Code is not [_, _, _, _, _, >= (byte)'5' and <= (byte)'8'] || !pair.Code.StartsWith("i2300"u8))
                continue;
            var text = pair.Text;
            if (text.Length > MaxNumberLength || text.ContainsAnyExceptInRange((byte)' ', (byte)'~') || text.ContainsAny(";,&="u8) || text.IndexOf("//"u8) >= 0)
                return null;
            numbers[pair.Code[5] - '5'] = Encoding.ASCII.GetString(text).Trim();
        }
        return numbers[0].Length == 0 ? null : new(numbers[0], numbers[1], numbers[2], numbers[3]);
    }
}

/// <summary>A connection that asks for an MN.</summary>
internal sealed class Applicant(StationSession session, Hardware hardware, string systemType)
{
    internal sealed record Request(DateTimeOffset At, byte[] Password, byte[] Frame, byte[] Answer);

    private readonly Lock guard = new();

    public StationSession Session => session;
    public Hardware Hardware => hardware;
    public string SystemType => systemType;
    public Request Last { get; private set; } = new(default, [], [], []);
    public bool IsStored { get; private set; }

    /// <summary>The registered logger whose MN was sent over this connection.</summary>
    public Station? Offered { get; set; }

    public void SetRequest(Request request)
    {
        lock (guard)
        {
            Last = request;
            AnswerIfStored();
        }
    }

    /// <summary>Called once the request is durably stored, so that it can be answered.</summary>
    public void MarkStored()
    {
        lock (guard)
        {
            IsStored = true;
            AnswerIfStored();
        }
    }

    private void AnswerIfStored()
    {
        if (IsStored && Last.Answer.Length > 0)
            session.Send(Last.Answer);
    }
}

/// <summary>The applicants that are connected to this program.</summary>
internal sealed class Applicants
{
    private const int MaxApplicants = 2000;

    private readonly ConcurrentDictionary<Applicant, bool> connected = new();

    public ICollection<Applicant> All => connected.Keys;

    public bool TryAdd(Applicant applicant) => connected.ContainsKey(applicant) || connected.Count < MaxApplicants && connected.TryAdd(applicant, true);

    public void Remove(Applicant applicant) => connected.TryRemove(applicant, out _);
}
