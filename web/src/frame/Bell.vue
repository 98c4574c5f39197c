<script setup lang="ts">
import { Bell } from '@element-plus/icons-vue'
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { boxes, useInbox } from '@/features/platform/inbox/boxes'

const router = useRouter()
const inbox = useInbox()
// The boxes that still need this person's attention; 已办 is only a record and is left out.
const pendingBoxes = computed(() => boxes.filter(box => box.calls).map(box => ({ ...box, count: inbox.counts[box.key] ?? 0 })))
const todoCount = computed(() => inbox.own)
</script>

<template>
  <el-popover trigger="click" :width="220" placement="bottom-end">
    <template #reference>
      <button type="button" class="bell" :aria-label="`提醒：待办 ${todoCount} 件`">
        <el-icon :size="19"><Bell /></el-icon>
        <span v-if="todoCount" class="count">{{ todoCount > 99 ? '99+' : todoCount }}</span>
      </button>
    </template>
    <ul class="lines">
      <li v-for="box in pendingBoxes" :key="box.key">
        <button type="button" @click="router.push({ path: '/inbox', query: { box: box.key } })"><span>{{ box.word }}</span><b>{{ box.count }}</b></button>
      </li>
    </ul>
  </el-popover>
</template>

<style scoped>
.bell { position: relative; display: flex; border: 0; background: none; cursor: pointer; padding: 6px; border-radius: var(--radius); color: var(--ink-2); }
.bell:hover { background: var(--page); }
.count {
  position: absolute; top: -2px; left: 18px; min-width: 18px; padding: 0 5px; border-radius: 9px;
  background: var(--overdue); color: #fff; font-size: 12px; line-height: 17px; text-align: center;
}
.lines { list-style: none; margin: 0; padding: 0; }
.lines button {
  display: flex; justify-content: space-between; width: 100%; padding: 7px 8px; border: 0;
  border-radius: var(--radius); background: none; cursor: pointer; color: var(--ink);
}
.lines button:hover { background: var(--page); }
.lines b { font-variant-numeric: tabular-nums; }
</style>
