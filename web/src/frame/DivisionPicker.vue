<script setup lang="ts">
import { computed, ref } from 'vue'
import { useDivisions, type Division } from './divisions'

const divisions = useDivisions()
const isOpen = ref(false)
const keys = { label: 'name', children: 'children' }
const hasOneDivision = computed(() => divisions.tree.length <= 1 && !divisions.tree[0]?.children?.length)

function choose(division: Division) {
  // The root is the whole scope: no filter at all.
  divisions.choose(divisions.tree.length === 1 && division.code === divisions.tree[0]!.code ? '' : division.code)
  isOpen.value = false
}
</script>

<template>
  <button v-if="divisions.tree.length === 0" type="button" class="opener" title="地区未能加载，点击重试" @click="divisions.load()">地区未加载 ↻</button>
  <span v-else-if="hasOneDivision" class="alone">{{ divisions.chosenName }}</span>
  <el-popover v-else v-model:visible="isOpen" trigger="click" :width="280" placement="bottom-end" popper-class="division-popper">
    <template #reference>
      <button type="button" class="opener" :aria-label="`地区：${divisions.chosenName}，点击更换`">{{ divisions.chosenName || '地区' }} ▾</button>
    </template>
    <p class="hint">各列表默认显示该地区，下次登录时保留</p>
    <el-tree :data="divisions.tree" :props="keys" node-key="code" :default-expanded-keys="divisions.tree.map(d => d.code)"
      :current-node-key="divisions.chosen || divisions.tree[0]?.code" highlight-current :expand-on-click-node="false" class="tree" @node-click="choose" />
  </el-popover>
</template>

<style scoped>
.opener { border: 0; background: none; cursor: pointer; color: var(--ink); white-space: nowrap; padding: 4px 6px; border-radius: var(--radius); }
.opener:hover { background: var(--page); }
.alone { color: var(--ink-2); white-space: nowrap; }
.tree { max-height: 60vh; overflow-y: auto; margin-top: var(--gap-2); }
</style>
