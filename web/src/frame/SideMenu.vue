<script setup lang="ts">
import {
  DataLine, Finished, Flag, List, Odometer, OfficeBuilding, Promotion, Setting, Suitcase, Sunny, User,
} from '@element-plus/icons-vue'
import { computed, useTemplateRef, watch, type Component } from 'vue'
import { useRoute } from 'vue-router'
import { bySection, entryOf, isSingle, useMenu } from './menu'
import type { MenuGroup } from './routes'

defineProps<{ folded: boolean }>()
const emit = defineEmits<{ went: [] }>()

const menu = useMenu()
const route = useRoute()

const icons: Record<MenuGroup, Component> = {
  待办: List, 总览: Odometer, 环境质量: Sunny, 监测数据: DataLine, 数据质量: Finished, 督办: Flag, 源: OfficeBuilding, 事: Suitcase, 行动: Promotion, 人: User,
  系统: Setting,
}

const active = computed(() => {
  const entries = menu.value.flatMap(branch => branch.entries)
  const own = entryOf(entries, route.path)
  return (own?.section ? entries.find(entry => entry.section === own.section) : own)?.path ?? route.path
})

// A long group reaches below the window.
const nav = useTemplateRef('nav')
const unfoldsInMillis = 350
watch(active, (_now, _before, onCleanup) => {
  const timer = setTimeout(() => {
    const entry = nav.value?.querySelector('.el-menu-item.is-active')
    if (nav.value && entry) nav.value.scrollTop += Math.max(0, entry.getBoundingClientRect().bottom - nav.value.getBoundingClientRect().bottom)
  }, unfoldsInMillis)
  onCleanup(() => clearTimeout(timer))
}, { immediate: true })

const sum = (counts: { count: number }[]) => counts.reduce((all, one) => all + one.count, 0)
const badge = (count: number) => (count > 99 ? '99+' : String(count))
</script>

<template>
  <nav ref="nav" class="side-menu" aria-label="主菜单">
    <el-menu router :default-active="active" :collapse="folded" :collapse-transition="false" unique-opened @select="emit('went')">
      <template v-for="branch in menu" :key="branch.group">
        <el-menu-item v-if="isSingle(branch)" :index="branch.entries[0]!.path">
          <el-icon><component :is="icons[branch.group]" /></el-icon>
          <template #title>
            <span class="words">{{ branch.entries[0]!.title }}</span>
            <span v-if="branch.entries[0]!.count" class="badge">{{ badge(branch.entries[0]!.count) }}</span>
          </template>
        </el-menu-item>
        <el-sub-menu v-else :index="branch.group">
          <template #title>
            <el-icon><component :is="icons[branch.group]" /></el-icon>
            <span class="words">{{ branch.group }}</span>
            <span v-if="sum(branch.entries)" class="badge in-group">{{ badge(sum(branch.entries)) }}</span>
          </template>
          <el-menu-item v-for="entry in bySection(branch.entries)" :key="entry.path" :index="entry.path">
            <span class="words">{{ entry.title }}</span>
            <span v-if="entry.count" class="badge">{{ badge(entry.count) }}</span>
          </el-menu-item>
        </el-sub-menu>
      </template>
    </el-menu>
  </nav>
</template>

<style scoped>
.side-menu { height: 100%; overflow-y: auto; background: var(--surface); }
.el-menu {
  --el-menu-item-height: 42px; --el-menu-sub-item-height: 36px; --el-menu-base-level-padding: 16px; --el-menu-level-padding: 27px;
  --el-menu-text-color: var(--ink-2); --el-menu-hover-bg-color: var(--page); border-right: 0; padding: var(--gap-2) 0;
}
.el-menu-item, .side-menu :deep(.el-sub-menu__title) { font-size: 14px; }
.el-menu-item.is-active { background: var(--accent-soft); color: var(--accent); font-weight: 600; }
.side-menu :deep(:focus-visible) { outline-offset: -2px; }
.words { flex: 1; }
.badge {
  min-width: 20px; padding: 0 6px; border-radius: 10px; background: var(--overdue); color: #fff;
  font-size: 12px; line-height: 18px; text-align: center; font-variant-numeric: tabular-nums;
}
.in-group { margin-right: 20px; }
</style>
