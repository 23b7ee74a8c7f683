using k8s.Exceptions;
using k8s.KubeConfigModels;

namespace Paxos.Kubernetes.Connection;

/// <summary>
/// Finds and merges kubeconfigs as kubectl does. The KubernetesClient package merges only those that the process's own environment names.
/// </summary>
public static class Kubeconfig
{
    /// <summary>The environment variable with a list of files, separated like those of PATH.</summary>
    public const string Variable = "KUBECONFIG";

    /// <summary>
    /// Returns the files to use when the command line names none: those of <see cref="Variable"/>, else the one in the home folder, if any.
    /// </summary>
    /// <param name="variable">Returns the value of an environment variable; null if it is not set.</param>
    /// <exception cref="FileNotFoundException">The variable names files, and none of them exists.</exception>
    public static IReadOnlyList<FileInfo> Find(Func<string, string?> variable)
    {
        if (variable(Variable) is { Length: > 0 } pathList)
        {
            // kubectl ignores missing files, too.
            var found = pathList.Split(Path.PathSeparator).Where(File.Exists).Select(name => new FileInfo(name)).ToList();
            return found.Count > 0 ? found : throw new FileNotFoundException($"{Variable} must name a file. '{pathList}' does not exist.");
        }

        var defaultPath = Path.Combine(variable("HOME") ?? "", ".kube", "config");
        return File.Exists(defaultPath) ? [new FileInfo(defaultPath)] : [];
    }

    /// <summary>Reads and merges files. If entries share a name, the first wins. Relative paths in a file start at its folder.</summary>
    /// <param name="files">At least one.</param>
    /// <exception cref="KubeConfigException">A file is not a kubeconfig.</exception>
    public static K8SConfiguration Read(IReadOnlyList<FileInfo> files)
    {
        var configs = files.Select(KubeconfigFile.Read).ToList();
        return new K8SConfiguration
        {
            CurrentContext = configs.Select(config => config.CurrentContext).FirstOrDefault(name => !string.IsNullOrEmpty(name)),
            Contexts = [.. configs.SelectMany(config => config.Contexts).DistinctBy(context => context.Name)],
            Clusters = [.. configs.SelectMany(config => config.Clusters).DistinctBy(cluster => cluster.Name)],
            Users = [.. configs.SelectMany(config => config.Users).DistinctBy(user => user.Name)],
        };
    }
}
