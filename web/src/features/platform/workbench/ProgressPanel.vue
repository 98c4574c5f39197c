<script setup lang="ts">
import OverviewPanel from '@/features/platform/overview/OverviewPanel.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { readProgress } from './progress'

const load = useLoad(readProgress)
useLive(['tasks', 'complaints', 'problems', 'campaigns', 'draws'], () => void load.reload(), 15_000)
const percentOf = (part: number, whole: number) => `${Math.min(100, part / Math.max(1, whole) * 100)}%`
</script>

<template>
  <OverviewPanel title="本季度进度" hint="竖线是按计划今天应到的位置" :load="load" to="/analysis" more="执法统计">
    <template #default="{ data }">
      <div class="lines">
        <RouterLink v-for="line in data" :key="line.path" :to="line.path">
          <span :title="plainText(line.name)">{{ plainText(line.name) }}</span>
          <span class="bar" aria-hidden="true">
            <i :style="{ width: percentOf(line.done, line.total) }" /><u v-if="line.expected !== undefined"
              :style="{ left: percentOf(line.expected, line.total) }" />
          </span>
          <span class="count"><b>{{ line.done }}</b> / {{ line.total }}</span>
          <small :class="{ behind: line.done < (line.expected ?? 0) }">{{ line.say }}</small>
        </RouterLink>
        <p v-if="!data.length" class="hint">本季度暂无抽查、计划、专项行动、信访举报和交办问题。</p>
      </div>
    </template>
  </OverviewPanel>
</template>

<style scoped>
.lines { display: flex; flex: 1; flex-direction: column; padding: 0 14px 10px; font-size: 13px; }
a { display: grid; flex: 1; grid-template-columns: 100px minmax(0, 1fr) 66px 100px; align-items: center; gap: 10px; min-height: 30px; max-height: 46px; }
a, a:hover { color: var(--ink); text-decoration: none; } a:hover > :first-child { color: var(--accent); }
a > :first-child, small { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.bar { position: relative; height: 9px; border-radius: 2px; background: #e9edeb; }
i { display: block; height: 100%; border-radius: 2px; background: #5f988a; }
u { position: absolute; top: -4px; width: 2px; height: 17px; margin-left: -1px; background: var(--ink); }
.count { color: var(--ink-2); text-align: right; white-space: nowrap; } b { color: var(--ink); }
small { color: var(--ink-2); font-size: 12px; text-align: right; } .behind { color: var(--near-text); }
</style>
