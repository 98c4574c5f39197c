<script setup lang="ts">
import { computed, watch } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import { pathOf, useBoards } from '@/features/insight/boards/board'
import { useDivisions } from '@/frame/divisions'
import { plainText } from '@/ui/format'
import { useLoad } from '@/ui/useLoad'
import { addressOf, firstQuestion } from './question'

/** Beside the heading of a view of 执法统计: the ways to the other boards and to 自助分析. */
defineProps<{ offersDesk?: boolean }>()
const [router, boards, divisions] = [useRouter(), useBoards(), useDivisions()]
const { data: all, reload } = useLoad(() => get('/api/boards'))
watch(() => boards.changes, reload)
const sorted = computed(() => [...all.value ?? []].sort((a, b) => Number(a.mine) - Number(b.mine)))
</script>

<template>
  <nav class="in-row no-print" aria-label="统计视图">
    <el-dropdown trigger="click" @command="(id: string) => router.push(pathOf(id))">
      <el-button text type="primary">切换看板 ▾</el-button>
      <template #dropdown>
        <el-dropdown-menu>
          <el-dropdown-item v-for="one in sorted" :key="one.id" :command="one.id">{{ plainText(one.title) }}</el-dropdown-item>
        </el-dropdown-menu>
      </template>
    </el-dropdown>
    <RouterLink v-if="offersDesk" :to="{ query: addressOf({ ...firstQuestion(divisions.area), ...divisions.scope }) }">自助分析</RouterLink>
    <slot />
  </nav>
</template>
