using Qingjian.Host;
using Qingjian.Tests.Fixtures;

namespace Qingjian.SystemTests.Running;

/// <summary>A run of the program that ends by itself: a command, or a start that is refused.</summary>
/// <param name="Code">Exit code.</param>
/// <param name="Said">What it wrote, errors too.</param>
internal sealed record Errand(int Code, string Said)
{
    /// <summary>Runs it in this process, where its code is compiled already; in the long campaign in one of its own.</summary>
    public static async Task<Errand> Run(string folder, int gatewayPort, IEnumerable<string>? settings = null, IReadOnlyList<string>? command = null)
    {
        if (Campaign.IsLong)
            return await Apart(HostProcess.Start(folder, gatewayPort, settings, command: command));
        var (output, errors, said) = (Console.Out, Console.Error, new StringWriter());
        var both = TextWriter.Synchronized(said);
        Console.SetOut(both);
        Console.SetError(both);
        try
        {
            var code = await CommandLine.Run(HostProcess.Arguments(folder, gatewayPort, Ports.Free(), settings, command)).WaitAsync(Patience.Limit);
            return new Errand(code, said.ToString());
        }
        finally
        {
            Console.SetOut(output);
            Console.SetError(errors);
            // As the end of a process would.
            Microsoft.Data.Sqlite.SqliteConnection.ClearAllPools();
        }
    }

    /// <summary>Waits for the end of a process of its own.</summary>
    public static async Task<Errand> Apart(HostProcess program)
    {
        await using (program)
            return new Errand(await program.Ended(), program.Said);
    }
}
