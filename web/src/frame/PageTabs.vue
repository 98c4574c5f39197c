<script setup lang="ts">
import { Close } from '@element-plus/icons-vue'
import { computed, nextTick, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { mayClose } from '@/ui/uploads'
import { useTabs } from './tabs'

const tabs = useTabs()
const route = useRoute()
const router = useRouter()
const strip = ref<HTMLElement>()
const listed = computed(() => tabs.tabs.filter(tab => !tab.unlisted))

async function close(path: string) {
  if (!await mayClose(tabs.pendingIn([path]))) return
  const next = tabs.close(path)
  if (route.path === path) await router.push(next)
}

async function runCommand(action: string) {
  const closingPaths = tabs.tabs.map(tab => tab.path).filter(path => action === 'all' || path !== route.path)
  if (!await mayClose(tabs.pendingIn(closingPaths))) return
  if (action === 'others') tabs.closeOthers(route.path)
  else if (action === 'all') { tabs.closeAll(); await router.push('/') }
}

watch(() => route.path, async () => {
  await nextTick()
  strip.value?.querySelector('.front')?.scrollIntoView?.({ block: 'nearest', inline: 'nearest' })
})
</script>

<template>
  <div v-if="listed.length" class="page-tabs no-print">
    <nav ref="strip" class="strip" aria-label="已打开的页面">
      <span v-for="tab in listed" :key="tab.path" class="tab" :class="{ front: tab.path === route.path }" @mousedown.middle.prevent="close(tab.path)">
        <RouterLink :to="tab.full" :aria-current="tab.path === route.path ? 'page' : undefined" :title="tab.title">{{ tab.title }}</RouterLink>
        <button type="button" :aria-label="`关闭 ${tab.title}`" @click="close(tab.path)"><el-icon :size="12"><Close /></el-icon></button>
      </span>
    </nav>
    <el-dropdown trigger="click" @command="runCommand">
      <button type="button" class="more as-link" aria-label="页签操作">页签 ▾</button>
      <template #dropdown>
        <el-dropdown-menu>
          <el-dropdown-item command="others">关闭其他</el-dropdown-item>
          <el-dropdown-item command="all">全部关闭</el-dropdown-item>
        </el-dropdown-menu>
      </template>
    </el-dropdown>
  </div>
</template>

<style scoped>
.page-tabs { display: flex; align-items: stretch; height: 36px; background: var(--surface); border-bottom: 1px solid var(--line); }
.strip { display: flex; flex: 1; min-width: 0; overflow-x: auto; scrollbar-width: thin; }
.tab { display: flex; align-items: center; min-width: 98px; max-width: 200px; border-right: 1px solid var(--line); color: var(--ink-2); }
.tab a {
  padding: 0 4px 0 14px; line-height: 35px; overflow: hidden; text-overflow: ellipsis; white-space: nowrap;
  color: inherit; text-decoration: none; font-size: 13px;
}
.tab button { display: flex; padding: 3px; margin-right: 6px; border: 0; border-radius: 3px; background: none; color: var(--ink-3); cursor: pointer; }
.tab button:hover { background: var(--line); color: var(--ink); }
.tab.front { flex: none; background: var(--page); color: var(--accent); font-weight: 600; box-shadow: inset 0 2px 0 var(--accent); }
.tab :focus-visible { outline-offset: -2px; }
.more { padding: 0 14px; height: 35px; font-size: 13px; color: var(--ink-2); white-space: nowrap; }
</style>
