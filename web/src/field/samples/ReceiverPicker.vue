<script setup lang="ts">
import { computed, ref, watchEffect } from 'vue'
import { narrowed } from '@/ui/names'
import { plainText } from '@/ui/format'
import { receivers } from './receivers'

/** Chooses the receiver of a sample from the registers on the phone. Somebody who is in no register, such as a driver, is typed in. */
const name = defineModel<string>({ required: true })
/** What was typed. It stands for the receiver while nobody is chosen and the registers have no match. */
const unlisted = defineModel<string>('unlisted', { required: true })
const MAX_SHOWN = 4
const searchText = ref('')
const showsAll = ref(false)
const matches = computed(() => narrowed(receivers.value ?? [], searchText.value))
const shownMatches = computed(() => (showsAll.value ? matches.value : matches.value.slice(0, MAX_SHOWN)))
watchEffect(() => { unlisted.value = matches.value.length ? '' : searchText.value })

function choose(chosen: string) { [name.value, searchText.value, showsAll.value] = [chosen, '', false] }
</script>

<template>
  <p v-if="name" class="line">
    <span><span class="hint">接收人</span><br><b>{{ plainText(name) }}</b></span>
    <button type="button" class="plain" @click="name = ''">重选</button>
  </p>
  <template v-else>
    <label class="field">接收人<input v-model.trim="searchText" maxlength="60" placeholder="点选，或按姓名、单位查找" @keydown.enter.prevent></label>
    <p v-if="!receivers" class="hint">名录尚未存入手机，联网后自动下载。请先输入单位和姓名。</p>
    <div v-if="searchText || matches.length" class="rows card">
      <button v-for="(one, at) in shownMatches" :key="at" type="button" class="row" @click="choose(one.name)">
        <b class="grow">{{ plainText(one.name) }}</b><span class="hint">{{ plainText(one.group) }}</span>
      </button>
      <button v-if="shownMatches.length < matches.length" type="button" class="row" @click="showsAll = true">更多人员和单位</button>
      <button v-if="searchText && matches[0]?.name !== searchText" type="button" class="row" @click="choose(searchText)">不在名录中，记为“{{ searchText }}”</button>
    </div>
  </template>
</template>

<style scoped>
.row .hint { max-width: 50%; }
</style>
