<script setup lang="ts">
import { computed, ref } from 'vue'
import { narrowed } from '@/ui/names'
import { plainText } from '@/ui/format'
import { receivers } from './receivers'

/** Chooses who gets a sample from the registers on the phone. Somebody who is in none of them, such as a driver, is written in. */
const name = defineModel<string>({ required: true })
const MOST = 4
const typed = ref('')
const whole = ref(false)
const found = computed(() => narrowed(receivers.value ?? [], typed.value))
const shown = computed(() => (whole.value ? found.value : found.value.slice(0, MOST)))

function choose(chosen: string) { [name.value, typed.value, whole.value] = [chosen, '', false] }
</script>

<template>
  <p v-if="name" class="line">
    <span><span class="hint">接收人</span><br><b>{{ plainText(name) }}</b></span>
    <button type="button" class="plain" @click="name = ''">重选</button>
  </p>
  <template v-else>
    <label class="field">接收人<input v-model.trim="typed" maxlength="60" placeholder="点选，或者按姓名、单位查找" @keydown.enter.prevent></label>
    <p v-if="!receivers" class="hint">名录还没有存到手机里，联网后自动下载。现在请输入单位和姓名。</p>
    <div v-if="typed || found.length" class="rows card">
      <button v-for="(one, at) in shown" :key="at" type="button" class="row" @click="choose(one.name)">
        <b class="grow">{{ plainText(one.name) }}</b><span class="hint">{{ plainText(one.group) }}</span>
      </button>
      <button v-if="shown.length < found.length" type="button" class="row" @click="whole = true">更多人员和单位</button>
      <button v-if="typed && found[0]?.name !== typed" type="button" class="row" @click="choose(typed)">不在名录里，记为“{{ typed }}”</button>
    </div>
  </template>
</template>

<style scoped>
.row .hint { max-width: 50%; }
</style>
