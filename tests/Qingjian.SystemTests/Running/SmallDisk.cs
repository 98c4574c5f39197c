using System.Diagnostics;

namespace Qingjian.SystemTests.Running;

/// <summary>A file system of 96 MB in memory, mounted on a folder of its own. Where mounting is forbidden it is only that folder.</summary>
internal sealed class SmallDisk : IDisposable
{
    private const int NoSpace = 28;

    public SmallDisk() => IsMounted = Run("mount", "-t", "tmpfs", "-o", "size=96m", "qingjian-test", Path);

    public string Path { get; } = Directory.CreateTempSubdirectory("qingjian-disk-").FullName;

    public bool IsMounted { get; }

    private string Ballast => System.IO.Path.Combine(Path, "ballast");

    /// <summary>Takes all room that is free now.</summary>
    public void Fill()
    {
        if (!IsMounted)
            throw new InvalidOperationException("This would fill the disk of the machine.");
        using var ballast = new FileStream(Ballast, FileMode.Append, FileAccess.Write, FileShare.None, bufferSize: 0);
        var block = new byte[1 << 16];
        try
        {
            while (true)
                ballast.Write(block);
        }
        catch (IOException full) when (full.HResult == NoSpace) { }
    }

    public void Free() => File.Delete(Ballast);

    /// <summary>Runs a command of the system; whether it went well.</summary>
    public static bool Run(string command, params string[] arguments) => Process.Run(command, arguments).ExitCode == 0;

    public void Dispose()
    {
        if (IsMounted)
            Run("umount", "--lazy", Path);
        Directory.Delete(Path, true);
    }
}
