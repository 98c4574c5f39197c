<script setup lang="ts">
import { Download } from '@element-plus/icons-vue'
import { words } from '@/api/words'
import StateTag from '@/ui/StateTag.vue'
import { numberText, plainText, shortText, sizeText } from '@/ui/format'
import { useExports, type Export } from './useExports'

/** 我的导出: the user's exports. Shown in the top bar only while there are any. */
const { all, running, open, save, remove } = useExports()
const percent = (one: Export) => (one.total ? Math.min(100, Math.floor(100 * one.done / one.total)) : 0)
const rowsText = (one: Export) => one.total ? `已导出 ${numberText(one.done)} 行，共 ${numberText(one.total)} 行`
  : one.done ? `已导出 ${numberText(one.done)} 行` : '正在查找符合条件的记录'
</script>

<template>
  <el-popover v-if="all.length" v-model:visible="open" trigger="click" :width="360" placement="bottom-end">
    <template #reference>
      <button type="button" class="opener" aria-label="我的导出" title="我的导出">
        <el-icon :size="19"><Download /></el-icon>
        <span class="word">{{ running[0] ? `导出中 ${percent(running[0])}%` : '我的导出' }}</span>
      </button>
    </template>
    <section class="my-exports no-print" aria-label="我的导出">
      <h2>我的导出</h2>
      <ul>
        <li v-for="one in all" :key="one.id">
          <div class="line"><b>{{ plainText(one.title) }}</b><StateTag v-bind="words.ExportState[one.state]" /></div>
          <p class="hint">{{ shortText(one.begunAt) }} 开始{{ one.scope ? `，${plainText(one.scope)}` : '' }}</p>
          <el-progress v-if="one.state === 'running'" :percentage="percent(one)" :show-text="false" aria-label="导出进度" />
          <div class="line">
            <span v-if="one.state === 'running'">{{ rowsText(one) }}</span>
            <span v-else-if="one.failure">{{ one.failure }}</span>
            <span v-else>
              {{ one.done ? `${numberText(one.done)} 行，` : '' }}{{ sizeText(one.size ?? 0) }}<br><span class="hint">保留到 {{ shortText(one.keptUntil) }}</span>
            </span>
            <span class="acts">
              <el-button v-if="one.state === 'ready'" size="small" type="primary" @click="save(one)">下载</el-button>
              <el-button size="small" @click="remove(one)">{{ one.state === 'running' ? '取消导出' : '删除' }}</el-button>
            </span>
          </div>
        </li>
      </ul>
      <p class="hint">离开或关闭页面不影响导出。文件仅限本人以当前岗位下载，到期自动删除。</p>
    </section>
  </el-popover>
</template>

<style scoped>
.opener {
  display: flex; align-items: center; flex: none; padding: 6px; border: 0; border-radius: var(--radius);
  background: none; cursor: pointer; color: var(--accent); font: inherit; font-variant-numeric: tabular-nums;
}
.opener:hover { background: var(--page); }
.word { margin-left: 4px; }
h2 { margin: 0 0 var(--gap-2); font-size: 15px; color: var(--ink); }
ul { max-height: 60vh; overflow: auto; margin: 0 0 var(--gap-2); padding: 0; list-style: none; border-bottom: 1px solid var(--line); }
li { padding: var(--gap-2) 0; border-top: 1px solid var(--line); }
p { margin: 2px 0 4px; }
.line { display: flex; align-items: center; justify-content: space-between; gap: var(--gap-2); margin-top: 4px; color: var(--ink); }
.acts { flex: none; }
@media (max-width: 900px) { .word { display: none; } .opener { padding: 6px 0; } }
</style>
